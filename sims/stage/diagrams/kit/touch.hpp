#pragma once
// Puts a scene in the learner's hands. Each of these works by mouse, touch and keyboard, and gives the
// page a named element for screen readers. None appears unless its command is offered and allowed.
//
//   kit::tap_target(canvas, model, box, {{"ask-3"}, "Ask replica 3"});
//   kit::draw_waiting_message(canvas, model, {.at = path.at(0.6f), .text = "$5", .hue = theme.orange,
//                                             .deliver = {{"deliver-3"}, "Deliver $5 to replica 3"}});
//   kit::sliceable(canvas, model, path, {{"link-1-2", true}, "Cut the link from 1 to 2"});
//   const kit::Drag drag = kit::draggable(canvas, model, {"node-f", "Node F", box, spots});

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "stage/diagrams/kit/link.hpp"

namespace microsims::kit {

/// A command, with the name that a screen reader and the tooltip give it. Name the effect, not the gesture.
struct Touch {
  Command command{};
  std::string label{};
};

/// Whether the learner can give this command in the scene right now.
bool can_touch(const Canvas& canvas, const Model& model, const Command& command);

/// Makes a box issue a command, growing it to the size of a finger if necessary. Where targets overlap,
/// the first wins. Returns whether the pointer is over it.
bool tap_target(Canvas& canvas, const Model& model, const Box& box, const Touch& touch);

/// Draws a button that fills `box`, if its command can be given. The label defaults to the control's.
bool draw_button(Canvas& canvas, const Model& model, const Box& box, Touch touch,
                 std::string_view text, const Hue& hue);

/// Draws the empty place of one more server, with a plus sign that adds it.
void draw_add_slot(Canvas& canvas, const Model& model, const Box& box, const Touch& touch);

/// Lets a stroke across the path issue the command, as does a tap on the point at `share`. If the link
/// `is_cut` already, only the tap does, so that one stroke can't heal it. Returns whether the pointer is
/// over that point. In a scene that also has a draggable(), call that first.
bool sliceable(Canvas& canvas, const Model& model, const Path& path, const Touch& touch,
               bool is_cut = false, float share = 0.5f);

/// A message that stays on its link until the learner delivers or drops it.
struct WaitingMessage {
  ImVec2 at{};
  std::string text{};
  Hue hue{};
  Touch deliver{};
  Touch drop{};  // adds a cross beside the envelope
  float width = 46;
};
/// Draws it as an envelope, which is pale unless it can be touched. Returns its bounds.
Box draw_waiting_message(Canvas& canvas, const Model& model, const WaitingMessage& message);
/// The same envelope while it moves.
Box draw_envelope(const Canvas& canvas, ImVec2 at, std::string_view text, const Hue& hue,
                  float width = 46);

/// A place where a dragged object can go.
struct DropSpot {
  Box box;
  Touch touch;
};

/// An object that can be dragged. Tapping it and then a spot does the same, and so does the keyboard.
struct Draggable {
  std::string id, label;
  Box box;
  std::vector<DropSpot> spots;
  /// For a continuous drag, such as around a ring: the command for letting go at a point. Without it, the
  /// object goes to the spot that it is dropped on.
  std::function<std::optional<Command>(ImVec2)> command_at{};
};

struct Drag {
  ImVec2 at{};  // where to draw the object's center
  bool is_hovered = false;
  bool is_dragged = false;            // it follows the pointer
  bool is_lifted = false;             // it is dragged, or was tapped and waits for a spot
  std::optional<std::size_t> spot{};  // the one under the pointer
};
/// Call this before drawing the object. While it is lifted, this outlines its spots.
Drag draggable(Canvas& canvas, const Model& model, const Draggable& object);

}  // namespace microsims::kit
