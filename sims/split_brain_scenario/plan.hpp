#pragma once
// Where everything stands, on each board.
//
//   Node 1 log   (1)──╳──(2)   Node 2 log
//               ↗   ╲ ¦   │  ↖
//   Ann ───────╯      ╳──(3)  ╰─────── Ben

#include "split_brain_scenario/model.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::split_brain {

using cast::Point, cast::Side;

/// What has to fit on the board.
struct Needs {
  bool five, people, programs, client_b, prompt;
};

struct Plan {
  struct Seat {
    Point at, label;
    Side chip = Side::left;
  };
  std::array<Seat, max_nodes> seats{};
  float radius = 0, label_width = 0;
  Point timer{}, verdict{}, banner{};
  Side timer_chip = Side::below;
  cast::Seats prompt{};  // the question, the balances, two chips and the stepper
  std::optional<Point> receipt{};

  // Client A's side. Client B's is its mirror image.
  bool has_clients = true;
  Point client{}, bubble{}, reply{}, missed{};
  float person_height = 0, text_width = 0;
  cast::Route wire{};  // as far as its last corner
  Point log{};
  float log_width = 0;
  std::size_t log_entries = 0;
};

Plan wide_plan(const Needs& needs);
Plan narrow_plan(const Needs& needs);

}  // namespace microsims::split_brain
