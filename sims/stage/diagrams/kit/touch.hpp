#pragma once
// The gestures of touch/touch.hpp, for scenes that are drawn with this kit rather than on a board. Here,
// a target appears only if its command is offered and allowed.
//
//   kit::tap_target(canvas, model, box, {{"ask-3"}, "Ask replica 3"});
//   kit::draw_waiting_message(canvas, model, {.at = path.at(0.6f), .to = path.to, .text = "$5",
//                                             .deliver = {{"deliver-3"}, "Deliver $5 to replica 3"}});
//   kit::sliceable(canvas, model, path, {{"link-1-2", true}, "Cut the link from 1 to 2"});
//   const kit::Drag drag = kit::draggable(canvas, model, {"node-f", "Node F", box, spots});

#include <optional>
#include <string>
#include <vector>

#include "stage/diagrams/kit/link.hpp"
#include "stage/touch/touch.hpp"

namespace microsims::kit {

using Touch = touch::Action;

/// Whether the learner can give this command in the scene right now.
bool can_touch(const Canvas& canvas, const Model& model, const Command& command);

/// Makes a box issue a command. Returns whether the pointer is over it.
bool tap_target(Canvas& canvas, const Model& model, const Box& box, const Touch& touch);

/// Draws a button that fills `box`, if its command can be given. The label defaults to the control's.
bool draw_button(Canvas& canvas, const Model& model, const Box& box, Touch touch,
                 std::string_view text, const Hue& hue);

/// Draws the empty place of one more server, with a plus sign that adds it.
void draw_add_slot(Canvas& canvas, const Model& model, const Box& box, const Touch& touch);

/// See touch::link(). Its element is at `share` of the path. Returns whether the pointer is over the link
/// or has sliced it.
bool sliceable(Canvas& canvas, const Model& model, const Path& path, const Touch& touch,
               bool is_cut = false, float share = 0.5f);

/// A message that stays on its link until the learner delivers or drops it.
struct WaitingMessage {
  ImVec2 at{};
  ImVec2 to{};  // its destination
  std::string text{};
  Hue hue{};
  Touch deliver{};
  Touch drop{};  // adds a cross beside the envelope
  float width = 46;
};
/// Draws it as an envelope, which is pale unless it can be touched. Returns its bounds.
Box draw_waiting_message(Canvas& canvas, const Model& model, const WaitingMessage& message);
/// Draws the cross that drops a message, if it can be dropped.
void draw_drop_button(Canvas& canvas, const Model& model, ImVec2 at, const Touch& drop);
/// The same envelope while it moves.
Box draw_envelope(const Canvas& canvas, ImVec2 at, std::string_view text, const Hue& hue,
                  float width = 46);

using DropSpot = touch::Spot;
using Draggable = touch::Movable;

struct Drag {
  ImVec2 at{};  // where to draw the object's center
  bool is_hovered = false;
  bool is_dragged = false;            // it follows the pointer
  bool is_lifted = false;             // it is dragged, or was tapped and waits for a spot
  std::optional<std::size_t> spot{};  // the one under the pointer
};
/// Call this before drawing the object. While it is lifted, this outlines its spots.
Drag draggable(Canvas& canvas, const Model& model, Draggable object);

}  // namespace microsims::kit
