// Things that are only tapped.

#include "stage/touch/outcome.hpp"

namespace microsims::touch {
namespace {

Feedback respond_to_tap(Canvas& canvas, const Model& model, const Thing& thing,
                        const Command& command) {
  const Interaction touch = canvas.input().reach({thing.key, thing.box});
  if (touch.clicked) attempt(canvas, model, thing, command);
  return feedback_of(canvas, thing, touch);
}

// Whether the hand invites the value that this step gives, or one beyond it.
bool leads_to_hand(const Canvas& canvas, const Command& step, bool is_up) {
  if (!canvas.hand || canvas.hand->id != step.id || !canvas.hand->value || !step.value)
    return false;
  const double *goal = std::get_if<double>(&*canvas.hand->value),
               *next = std::get_if<double>(&*step.value);
  return goal && next && (is_up ? *goal >= *next : *goal <= *next);
}

}  // namespace

Feedback tap(Canvas& canvas, const Model& model, const Box& box, const Action& action) {
  const Access allowed = access(canvas, model, action.command);
  if (allowed == Access::hidden) return {};
  const Thing thing = add_element(canvas, {target_id_of(action.command), box}, action,
                                  Canvas::Target::Kind::tap, allowed);
  return respond_to_tap(canvas, model, thing, action.command);
}

Feedback step(Canvas& canvas, const Model& model, const Box& box, const Action& action, bool is_up,
              std::string_view why_not) {
  const Access allowed = access(canvas, model, action.command);
  if (allowed == Access::hidden) return {};
  const std::string id = phrase({action.command.id, is_up ? "+" : "-"});
  const Command& stands_for =
      leads_to_hand(canvas, action.command, is_up) ? *canvas.hand : action.command;
  const Thing thing =
      add_element(canvas, {id, box}, {stands_for, action.label}, Canvas::Target::Kind::tap,
                  why_not.empty() ? allowed : Access::refused);
  const Interaction touch = canvas.input().reach({thing.key, box});
  if (touch.clicked)
    why_not.empty() ? attempt(canvas, model, thing, action.command)
                    : refuse(canvas, thing, why_not);
  return feedback_of(canvas, thing, touch);
}

Feedback tap_also(Canvas& canvas, const Model& model, const Box& box, const Command& command) {
  if (access(canvas, model, command) == Access::hidden) return {};
  const std::string key = canvas.input().unnamed_key(target_id_of(command));
  return respond_to_tap(canvas, model, {key, box}, command);
}

void conceal(Canvas& canvas, const Model& model, const Box& owner, const Action& action,
             bool takes_taps) {
  const Access allowed = access(canvas, model, action.command);
  if (allowed == Access::hidden) return;
  const Thing thing = add_element(canvas, {target_id_of(action.command), owner}, action,
                                  Canvas::Target::Kind::tap, allowed);
  const Interaction touch = canvas.input().reach(
      {thing.key, owner, takes_taps ? Area::Layer::thing : Area::Layer::backdrop});
  if (!touch.clicked) return;
  canvas.input().gestures.reached = target_id_of(action.command);
  if (!touch.held) attempt(canvas, model, thing, action.command);
}

bool is_reached(const Canvas& canvas, const Command& command) {
  return canvas.input().gestures.reached == target_id_of(command);
}

void explain(Canvas& canvas, const Box& box, std::string_view why) {
  if (why.empty() || canvas.for_print()) return;
  const Thing thing{canvas.input().unnamed_key("explain"), box};
  const Interaction touch = canvas.input().reach({thing.key, box, Area::Layer::backdrop});
  if (touch.clicked) refuse(canvas, thing, why);
  // A drag that starts here may be a stroke that cuts something else.
  if (touch.dropped) refuse_idle_stroke(canvas, thing, why);
}

}  // namespace microsims::touch
