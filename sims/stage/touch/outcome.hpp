#pragma once
// What the gestures in touch.hpp have in common: naming a target, and giving or refusing a command.

#include "stage/touch/touch.hpp"

namespace microsims::touch {

/// A thing that can be touched: the key of its area, and where it is drawn.
struct Thing {
  std::string key;
  Box box;
};

/// The id of a command's element. A toggle keeps its id when it flips, and so keeps the focus.
std::string target_id_of(const Command& command);
/// Gives the page a named element for the action, and returns the thing. If another thing in this
/// frame has the id already, this one gets a key of its own and no element.
Thing add_element(Canvas& canvas, Thing thing, const Action& action, Canvas::Target::Kind kind,
                  Access allowed);

/// The sentence that explains a refused command.
std::string why_refused(const Model& model, const Command& command);
/// Gives the command if it is open. Otherwise it refuses with the command's reason.
void attempt(Canvas& canvas, const Model& model, const Thing& thing, const Command& command,
             ImVec2 offset = {0, 0});
/// Says why beside the thing, which springs back from `offset`, or shakes if that is zero.
void refuse(Canvas& canvas, const Thing& thing, std::string_view why, ImVec2 offset = {0, 0});
/// Like refuse(), unless the same stroke acts on something else.
void refuse_idle_stroke(Canvas& canvas, const Thing& thing, std::string_view why);
/// Returns the thing to its place without a word.
void spring_back(Canvas& canvas, const Thing& thing, ImVec2 offset);

/// How to draw a thing that isn't being dragged. Call this after any of the above.
Feedback feedback_of(const Canvas& canvas, const Thing& thing, const Interaction& touch);

}  // namespace microsims::touch
