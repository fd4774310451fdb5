// Delivering and dropping a waiting message.

#include <algorithm>
#include <cmath>

#include "stage/texts.hpp"
#include "stage/touch/slice.hpp"

namespace microsims::touch {
namespace {

// A drag counts if it is about 50° or less off course, and long enough not to be a slip.
bool leads_toward(ImVec2 drag, ImVec2 way) {
  constexpr float least_cosine = 0.64f, least_length = 16;
  const float length = std::sqrt(drag.x * drag.x + drag.y * drag.y);
  const float distance = std::sqrt(way.x * way.x + way.y * way.y);
  return length >= std::min(least_length, distance / 2) &&
         drag.x * way.x + drag.y * way.y >= least_cosine * length * distance;
}

void end_envelope_drag(Canvas& canvas, const Model& model, const Thing& thing, ImVec2 destination,
                       const Command& deliver) {
  const ImVec2 drag = canvas.input().travel(), from = thing.box.center();
  // An envelope that is held by its edge can reach its destination in a different direction.
  const bool has_arrived = finger_sized(Box::around(destination, 0, 0)).contains(canvas.pointer());
  if (has_arrived || leads_toward(drag, {destination.x - from.x, destination.y - from.y}) ||
      access(canvas, model, deliver) == Access::refused)
    return attempt(canvas, model, thing, deliver, drag);
  refuse(canvas, thing, stage_texts::touch_wrong_way, drag);
}

// Returns whether releasing the stroke would drop the message.
bool slice_envelope(Canvas& canvas, const Model& model, const Thing& thing, const Command& drop) {
  const Box& box = thing.box;
  const ImVec2 outline[] = {box.top_left(),
                            {box.right(), box.y},
                            box.bottom_right(),
                            {box.x, box.bottom()},
                            box.top_left()};
  if (!is_sliced(canvas, thing.key, outline)) return false;
  const Access allowed = access(canvas, model, drop);
  const bool drops = allowed != Access::hidden && !canvas.input().gestures.had_link;
  if (canvas.input().ends_stroke()) {
    drops ? attempt(canvas, model, thing, drop)
          : refuse_idle_stroke(canvas, thing,
                               allowed == Access::hidden ? stage_texts::touch_no_drop
                                                         : stage_texts::touch_use_drop);
  }
  return drops && allowed == Access::open;
}

}  // namespace

Feedback envelope(Canvas& canvas, const Model& model, const Box& box, ImVec2 destination,
                  const Action& deliver, const Command& drop) {
  const Access allowed = access(canvas, model, deliver.command);
  const bool is_deliverable = allowed != Access::hidden;
  if (!is_deliverable && access(canvas, model, drop) == Access::hidden) return {};
  Pointer& pointer = canvas.input();
  const Thing thing = is_deliverable ? add_element(canvas, {target_id_of(deliver.command), box},
                                                   deliver, Canvas::Target::Kind::envelope, allowed)
                                     : Thing{pointer.unnamed_key("envelope"), box};

  const Interaction touch =
      pointer.reach({.key = thing.key,
                     .box = box,
                     .layer = is_deliverable ? Area::Layer::thing : Area::Layer::backdrop,
                     .is_draggable = is_deliverable});
  if (!is_deliverable) {
    if (touch.clicked) refuse(canvas, thing, stage_texts::touch_no_delivery);
  } else if (touch.clicked) {
    attempt(canvas, model, thing, deliver.command);
  } else if (touch.dropped) {
    end_envelope_drag(canvas, model, thing, destination, deliver.command);
  } else if (touch.canceled) {
    spring_back(canvas, thing, pointer.travel());
  }
  const bool is_crossed = !pointer.stroke().empty() && slice_envelope(canvas, model, thing, drop);

  Feedback feedback = feedback_of(canvas, thing, is_deliverable ? touch : Interaction{});
  feedback.is_sliced = is_crossed;
  if (is_deliverable && touch.dragged) {
    feedback.is_pressed = true;
    feedback.offset = pointer.travel();
  }
  return feedback;
}

}  // namespace microsims::touch
