#pragma once
// A server is a round token. One that is down is snapped in two, and a leader wears a crown.
//
//   draw_server(board, {.at = seats[2], .radius = 58, .number = "3", .name = "Node 3", .value = "$5",
//                       .color = Color::write,
//                       .chips = {{{texts::crash, {{"node-3-down", true}, "Crash Node 3"}}}}});

#include <span>
#include <string>

#include "stage/cast/chip.hpp"

namespace microsims::cast {

enum class Health { up, behind, blocked, frozen, overloaded, down };

/// It shows as much as fits: `number` stands in for `name`, and `detail` is left out first.
struct Server {
  Point at;
  float radius = 0;
  std::string number{};  // also identifies it across frames
  std::string name{}, value{}, detail{};
  Color color = Color::idle;
  Health health = Health::up;
  bool has_crown = false;
  bool glows = false;
  Chips chips{};
  /// Replaces `color`, in a scene where each server has a color of its own.
  const Hue* hue = nullptr;
  std::string group{};  // tells apart servers that have the same number
};

/// Returns the bounds of the token, including its lower edge but not its crown or chips.
Box draw_server(Board& board, const Server& server);

/// Hundreds of servers, as a grid of dots that fills `box`. Dots that are `Color::down` are hollow.
void draw_crowd(Board& board, const Box& box, std::span<const Color> members);

}  // namespace microsims::cast
