#pragma once
// One way to touch: the same thing answers to the same gesture in every sim. Call one of these for
// each thing in each frame, before drawing it. They draw nothing, and lengths are in canvas pixels.
//
//   const touch::Feedback chip = touch::tap(canvas, model, box, {{"ask-3"}, "Read replica 3"});
//   draw_chip(moved(box, chip.offset), chip.is_hovered);
//
// Each works by mouse, finger, pen and keyboard, and gives the page a named element. A thing answers
// within 20 px of its center however small it is, and the nearest one wins, in any order of calls.
// A gesture takes effect when it is released, so it can be canceled and is one Undo. One that isn't
// allowed bounces back and says why. If several things give the same command, only the first has
// an element.

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "stage/draw/canvas.hpp"
#include "stage/model/model.hpp"

namespace microsims::touch {

/// A command, with its accessible name. Name the effect, not the gesture.
struct Action {
  Command command{};
  std::string label{};
};

enum class Access {
  hidden,   ///< there is no such command, it isn't offered, or the scene is being printed
  refused,  ///< it is offered, but isn't allowed right now
  open
};
Access access(const Canvas& canvas, const Model& model, const Command& command);

/// How to draw a thing in this frame.
struct Feedback {
  bool is_hovered = false, is_pressed = false;
  bool is_sliced = false;  // the stroke in progress has crossed it, and will act on it if released
  ImVec2 offset{0, 0};     // from its place: it is being dragged, springing back or shaking
};

/// A named target, such as a chip. If its command is refused, a tap shakes it and says why.
Feedback tap(Canvas& canvas, const Model& model, const Box& box, const Action& action);
/// One of a stepper's two buttons. It is like tap(), but its id ("r+" or "r-") doesn't change with the
/// value, so it keeps the focus. If `why_not` isn't empty, it is refused with that reason.
Feedback step(Canvas& canvas, const Model& model, const Box& box, const Action& action, bool is_up,
              std::string_view why_not = "");
/// A second, unnamed area for the same command, such as the server that a chip hangs on.
Feedback tap_also(Canvas& canvas, const Model& model, const Box& box, const Command& command);
/// Makes a thing that does nothing say why when it is tapped. It has no element, and yields to
/// every target.
void explain(Canvas& canvas, const Box& box, std::string_view why);

/// Stands in for a hidden chip, over the thing that it would hang on. A tap only reveals that thing's
/// chips, but activating its element gives the command. Unless it `takes_taps`, it yields to every target.
void conceal(Canvas& canvas, const Model& model, const Box& owner, const Action& action,
             bool takes_taps);
/// Whether the reader has tapped or focused the thing that stands in for this command's chip.
bool is_reached(const Canvas& canvas, const Command& command);

/// A waiting message. A tap delivers it, and so does a drag toward `destination`. A stroke through
/// it drops it, unless the scene has a link that can be cut. Its Drop chip is a separate tap().
Feedback envelope(Canvas& canvas, const Model& model, const Box& box, ImVec2 destination,
                  const Action& deliver, const Command& drop);

/// A tap anywhere along the path cuts or heals the link. A stroke across it only cuts. Its named
/// element is at `handle`. If `toggle` isn't offered, a gesture says `why_inert`, or a general sentence.
Feedback link(Canvas& canvas, const Model& model, std::span<const ImVec2> path, ImVec2 handle,
              const Action& toggle, bool is_cut, std::string_view why_inert = "");

/// A place where a movable object can go.
struct Spot {
  Box box;
  Action action;
};

struct Movable {
  std::string id, label;
  Box box;
  std::vector<Spot> spots;
  /// For a continuous drag, such as around a ring: the command for letting go at a point. Without
  /// it, the object goes to the spot that it is dropped on.
  std::function<std::optional<Command>(ImVec2)> command_at{};
  /// What to say if it is dropped where it can't go. There is a general sentence by default.
  std::string why_not_there{};
};

struct Move : Feedback {
  bool is_dragged = false;            // it follows the pointer
  bool is_lifted = false;             // it is dragged, or was tapped; show its open spots
  std::optional<std::size_t> spot{};  // the open one under the pointer
};
/// An object to drag to one of its spots. Tapping it and then the spot does the same.
Move movable(Canvas& canvas, const Model& model, const Movable& object);

/// Draws the path of a stroke that could slice something. The scene calls this after the view.
void draw_trail(const Canvas& canvas);

}  // namespace microsims::touch
