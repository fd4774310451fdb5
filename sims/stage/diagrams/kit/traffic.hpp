#pragma once
// Draws the model's recorded messages as labeled pills that travel along their links. Draw them
// after the labels that they should steer around. A pill with no room shrinks to a dot.
//
//   kit::draw_messages(canvas, model, {
//       .path = [&](int from, int to) { return kit::between(nodes[from], nodes[to]); },
//       .label = [&](const Message& message) { return price_in(message); }});
//
// Hovering over a message describes and highlights it, and clicking it opens the menu of faults.

#include <functional>
#include <optional>
#include <string>

#include "stage/diagrams/kit/link.hpp"
#include "stage/diagrams/kit/pill.hpp"
#include "stage/draw/message_position.hpp"

namespace microsims::kit {

/// Only `path` is required.
struct Traffic {
  /// The path from one of the model's lanes to another.
  std::function<Path(int from, int to)> path{};
  /// Defaults to the name of the message's type. An empty label gives a dot, as for a heartbeat.
  std::function<std::string(const Message&)> label{};
  /// Defaults to the color of the message's type.
  std::function<Hue(const Message&)> hue{};
  /// Defaults to every message between two lanes.
  std::function<bool(const Message&)> shown{};
  /// Whether the pill is dashed. Defaults to the messages that the user has delayed.
  std::function<bool(const Message&)> is_delayed{};
  /// Adjusts how far along its path a message is (0 to 1), for example to hold it halfway.
  std::function<float(const Message&, float share)> progress{};
  /// Also draws the path of each message, for scenes that don't draw every link.
  bool draws_paths = false;
};

void draw_messages(Canvas& canvas, const Model& model, const Traffic& traffic);

/// Draws one pill `share` (0 to 1) of the way along a path, for something that isn't a recorded
/// message. Returns its bounds, or nullopt if there was no room even for a dot.
std::optional<Box> draw_traveling_pill(const Canvas& canvas, const Path& path, float share,
                                       const Pill& pill);

}  // namespace microsims::kit
