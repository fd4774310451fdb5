#pragma once
// A server: a disc whose ring shows its state.
//
//   kit::draw_node(canvas, model, {.center = at, .radius = 34, .hue = theme.orange, .badge = "3",
//                                  .value = "$5", .detail = "v2", .is_down = !model.up(2),
//                                  .click = {.control = "node-3", .tip = "Crash Replica 3"}});

#include <optional>
#include <string>

#include "stage/diagrams/kit/click.hpp"
#include "stage/diagrams/kit/sizes.hpp"

namespace microsims::kit {

struct Node {
  ImVec2 center{};
  float radius = 24;
  Hue hue{};              // of the ring and halo
  std::string badge{};    // on the rim, at the upper left: "3"
  std::string value{};    // inside, as large as fits: "$5"
  std::string detail{};   // inside, under the value: "v2". Needs a radius of 20 or more.
  std::string caption{};  // outside: "Leader". A newline starts a second, muted line.
  Edge caption_edge = Edge::below;
  bool is_leader = false;        // adds a crown 18 px tall, and makes an idle ring gold
  bool is_down = false;          // gray, with a dashed red ring and a cross
  bool is_checked = false;       // adds a green check mark at the upper right
  std::optional<float> timer{};  // an arc around the node, from 0 to 1, such as a timeout
  ImU32 value_color = 0;         // 0 for the theme's text color
  Click click{};

  Box bounds() const { return Box::around(center, 2 * radius, 2 * radius); }
};

/// Draws the node and makes it a target for `click`, named by its tip. Returns the bounds of the disc.
Box draw_node(Canvas& canvas, const Model& model, const Node& node);
/// Draws a node that doesn't respond to the pointer.
Box draw_node(const Canvas& canvas, const Node& node);

}  // namespace microsims::kit
