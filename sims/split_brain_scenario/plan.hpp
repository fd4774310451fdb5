#pragma once
// Where everything stands, on each board. Client B's node takes the second seat.
//
//   Node 1 log   (1)──╳──(2)   Node 2 log
//               ↗   ╲ ¦   │  ↖
//   Ann ───────╯      ╳──(3)  ╰─────── Ben

#include "stage/cast/cast.hpp"

namespace microsims::split_brain {

/// What has to fit on the board. The prompt is "Which write wins?"
struct Needs {
  bool five_nodes, people, programs, prompt, start_chip;
};

/// A place at (0, 0) means that there is no room for that thing.
struct Plan {
  using Point = cast::Point;
  std::array<Point, 5> seats, labels;
  float radius, label_width, crown_room;
  Point timer, verdict, banner, receipt;
  cast::Seats prompt;
  // Client A's side. Client B's is its mirror image.
  Point client, bubble, reply, missed, wire[3], log;
  float person_height, text_width, log_width;
  std::size_t log_entries;

  // The first two seats stay on top with their labels. The other labels go around the outside.
  void seat_five(Point center, float reach, float node_radius) {
    constexpr Point sides[] = {{.3f, 2.1f}, {-2.9f, .5f}, {-.3f, 2.1f}};
    radius = node_radius, receipt = {};
    for (std::size_t i = 0; i < seats.size(); ++i) {
      seats[i] = cast::polar(center, reach, cast::full_turn * (static_cast<float>(i) / 5 - 0.35f));
      if (i > 1) labels[i] = seats[i] + sides[i - 2] * radius;
    }
  }
};

// clang-format off
inline Plan wide_plan(const Needs& needs) {
  Plan plan{.seats = {{{360, 180}, {640, 180}, {640, 424}}},
            .labels = {{{352, 50}, {648, 50}}},
            .radius = 64, .label_width = 250, .crown_room = 36,
            .timer = {850, 40}, .verdict = {500, 110}, .banner = {500, 40}, .receipt = {387, 316},
            .prompt = {{350, 312}, {0, 50}},
            .client = {96, 530}, .bubble = {96, 316}, .reply = {214, 374}, .missed = {},
            .wire = {{158, 440}, {210, 440}, {210, 330}}, .log = {150, 104},
            .person_height = 166, .text_width = 120, .log_width = 220, .log_entries = 3};
  if (needs.start_chip) plan.timer = {860, 290};
  if (needs.programs) {
    plan.client = needs.prompt ? cast::Point{} : cast::Point{156, 498};
    plan.wire[0] = {210, 470}, plan.reply = {190, 426}, plan.text_width = 220;
  } else if (!needs.people && !needs.prompt) {
    plan.seats = {{{330, 186}, {670, 186}, {670, 416}}}, plan.radius = 70;
    plan.labels = {{{340, 46}, {660, 46}}}, plan.timer = {820, 280};
  }
  if (!needs.five_nodes) return plan;
  plan.verdict = {272, 172}, plan.prompt.first.x = 146;
  needs.prompt     ? plan.seat_five({520, 304}, 180, 48)
  : needs.programs ? plan.seat_five({500, 274}, 162, 48)
                   : plan.seat_five({500, 298}, 180, 48);
  return plan;
}

inline Plan narrow_plan(const Needs& needs) {
  Plan plan{.seats = {{{116, 102}, {274, 102}, {274, 258}}},
            .labels = {{{100, 24}, {290, 24}}},
            .radius = 38, .label_width = 160, .crown_room = 20,
            .timer = {314, 24}, .verdict = {195, 62}, .banner = {195, 26}, .receipt = {118, 181},
            .prompt = {{102, 229}, {0, 37}},
            .client = {33, 392}, .bubble = {128, 368}, .reply = {22, 196}, .missed = {88, 160},
            .wire = {{22, 320}, {22, 320}, {22, 102}}, .log = {},
            .person_height = 64, .text_width = 80, .log_width = 112, .log_entries = 2};
  if (needs.start_chip) plan.timer = {304, 340};
  if (needs.prompt) {
    plan.seats = {{{90, 122}, {300, 122}, {300, 320}}}, plan.client = {};
  } else if (needs.programs) {
    plan.seats = {{{132, 164}, {258, 164}, {258, 347}}};
    plan.labels = {{{114, 84}, {276, 84}}};
    plan.radius = 37, plan.label_width = 146, plan.crown_room = 0, plan.receipt = {};
    plan.timer = needs.start_chip ? cast::Point{78, 344} : cast::Point{317, 348};
    plan.client = {95, 32}, plan.reply = {26, 126}, plan.text_width = 156;
    plan.wire[0] = plan.wire[1] = {26, 50}, plan.wire[2] = {26, 164};
    if (!needs.five_nodes) plan.log = {66, 212};
  } else if (!needs.people) {
    plan.seats = {{{108, 118}, {282, 118}, {282, 304}}}, plan.radius = 44;
    plan.timer = needs.five_nodes || needs.start_chip ? cast::Point{308, 344} : cast::Point{314, 184};
  }
  if (!needs.five_nodes) return plan;
  plan.verdict = {50, 128};
  needs.prompt     ? plan.seat_five({268, 166}, 92, 23)
  : needs.programs ? plan.seat_five({195, 242}, 101, 25)
                   : plan.seat_five({195, 200}, 140, 28);
  return plan;
}
// clang-format on

}  // namespace microsims::split_brain
