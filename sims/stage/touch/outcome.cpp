#include "stage/touch/outcome.hpp"

#include <cmath>

#include "stage/texts.hpp"

namespace microsims::touch {
namespace {

// Runs from 0 to 1 during the latest rebound.
float rebound_progress(const Canvas& canvas, float target = 1) {
  return canvas.tween(phrase({"rebound ", canvas.input().gestures.rebound_count}), target, 0.4f);
}

ImVec2 rebound_offset(const Canvas& canvas) {
  const float rest = 1 - rebound_progress(canvas);
  const ImVec2 from = canvas.input().gestures.rebound.from;
  if (from.x != 0 || from.y != 0) return {from.x * rest, from.y * rest};
  // A triangle wave that dies down. The root undoes the tween's easing, so that the swings are even.
  constexpr float swings = 3, reach = 7;
  const float left = std::sqrt(rest), phase = swings * left + 0.25f;
  return {reach * left * (4 * std::abs(phase - std::floor(phase) - 0.5f) - 1), 0};
}

// Whether the command asks a slider for less (-1) or more (1) than it allows.
int side_beyond_range(const Control& control, const Command& command) {
  const double* number = command.value ? std::get_if<double>(&*command.value) : nullptr;
  if (!number || !control.range) return 0;
  const Range range = control.range();
  const double slack = range.step / 1000;
  return *number < range.min - slack ? -1 : *number > range.max + slack ? 1 : 0;
}

}  // namespace

Access access(const Canvas& canvas, const Model& model, const Command& command) {
  if (command.id.empty() || canvas.for_print() || !canvas.offers(command.id)) return Access::hidden;
  if (matches_any(command.id, canvas.spent_controls)) return Access::refused;
  if (fault_of(command.id))
    return validate_command(model, command) ? Access::refused : Access::open;
  const Control* control = model.controls().find(command.id);
  if (!control) return Access::hidden;
  return control->is_enabled() && side_beyond_range(*control, command) == 0 ? Access::open
                                                                            : Access::refused;
}

std::string target_id_of(const Command& command) {
  if (!command.value || std::holds_alternative<bool>(*command.value)) return command.id;
  return phrase({command.id, "=", text_of(*command.value)});
}

Thing add_element(Canvas& canvas, Thing thing, const Action& action, Canvas::Target::Kind kind,
                  Access allowed) {
  if (canvas.input().has_area(thing.key)) return {canvas.input().unnamed_key(thing.key), thing.box};
  const Box box = finger_sized(thing.box);
  if (kind != Canvas::Target::Kind::spot) canvas.set_control_bounds(action.command.id, box);
  canvas.add_target({.id = thing.key,
                     .label = action.label,
                     .box = box,
                     .control = action.command.id,
                     .kind = kind,
                     .is_refused = allowed == Access::refused,
                     .has_hand = canvas.hand == action.command});
  return thing;
}

std::string why_refused(const Model& model, const Command& command) {
  if (fault_of(command.id)) {
    if (const auto error = validate_command(model, command)) return error->reason;
  } else if (const Control* control = model.controls().find(command.id)) {
    if (!control->reason().empty()) return std::string{control->reason()};
    if (const int side = side_beyond_range(*control, command))
      return side < 0 ? stage_texts::touch_at_minimum : stage_texts::touch_at_maximum;
  }
  return stage_texts::touch_not_now;
}

void attempt(Canvas& canvas, const Model& model, const Thing& thing, const Command& command,
             ImVec2 offset) {
  if (matches_any(command.id, canvas.spent_controls))
    return refuse(canvas, thing, stage_texts::task_budget_spent, offset);
  // A command that only has to wait for an animation goes through. See Session::skip_until_enabled().
  if (access(canvas, model, command) != Access::open &&
      animation_before(model, command.id).value_or(0ms) == 0ms)
    return refuse(canvas, thing, why_refused(model, command), offset);
  command.value ? canvas.set(command.id, *command.value) : canvas.press(command.id);
  Pointer::Gestures& gestures = canvas.input().gestures;
  gestures.acted_on = thing.box;
  gestures.picked.clear();
  if (!gestures.refusal.is_fallback) return;
  gestures.refusal = {};
  gestures.rebound = {};
}

void refuse(Canvas& canvas, const Thing& thing, std::string_view why, ImVec2 offset) {
  canvas.input().gestures.refusal = {std::string{why}, thing.box, canvas.pointer()};
  spring_back(canvas, thing, offset);
}

void refuse_idle_stroke(Canvas& canvas, const Thing& thing, std::string_view why) {
  Pointer::Gestures& gestures = canvas.input().gestures;
  if (gestures.acted_on || !gestures.refusal.words.empty()) return;
  refuse(canvas, thing, why);
  gestures.refusal.is_fallback = true;
}

void spring_back(Canvas& canvas, const Thing& thing, ImVec2 offset) {
  Pointer::Gestures& gestures = canvas.input().gestures;
  gestures.rebound = {thing.key, offset};
  ++gestures.rebound_count;
  rebound_progress(canvas, 0);  // a tween starts at its first target
}

Feedback feedback_of(const Canvas& canvas, const Thing& thing, const Interaction& touch) {
  // A finger stays where it tapped, and would leave the thing looking hovered.
  Feedback feedback{.is_hovered = touch.hovered && !canvas.still_over_clicked(),
                    .is_pressed = touch.held && touch.hovered && !touch.clicked};
  if (canvas.input().gestures.rebound.key == thing.key) feedback.offset = rebound_offset(canvas);
  return feedback;
}

}  // namespace microsims::touch
