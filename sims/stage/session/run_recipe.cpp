#include "stage/session/run_recipe.hpp"

namespace microsims {
namespace {

// Empty if nobody has chosen a value for the control.
std::string last_chosen_value(const RunRecipe& run, std::string_view id) {
  std::string text{run.settings.value_of(id).value_or("")};
  for (const TimedCommand& move : run.moves) {
    if (move.command.id == id && move.command.value) text = text_of(*move.command.value);
  }
  return text;
}

// A link's settings are the learner's to keep only if they can see and change them. What a link left at its
// default is the author's again.
bool is_given_back(const RunRecipe& run, const Control& control) {
  if (!run.settings.is_borrowed) return false;
  for (const TimedCommand& move : run.moves) {
    if (move.command.id == control.id) return false;
  }
  return control.place == ControlPlace::parameter || !run.settings.value_of(control.id);
}

}  // namespace

bool is_replaying_setting(const Control* control) {
  return control && control->declared_effect == Effect::replays_moves;
}

// What the learner does in the scene, or answers to a prompt, belongs to the run instead.
bool survives_reset(const Control& control) {
  if (control.declared_effect) return true;
  if (control.kind == ControlKind::button || control.prompt) return false;
  return control.place == ControlPlace::explore;
}

void carry_settings(const RunRecipe& run, const Model& model, Carry which, InitialSettings& next) {
  next.disabled.clear();
  for (const Control& control : model.controls().all()) {
    if (!survives_reset(control)) continue;
    if (!control.is_enabled() && control.declared_effect) append(next.disabled, {control.id, ","});
    if (which == Carry::replaying_settings && !is_replaying_setting(&control)) continue;
    if (which == Carry::all_settings && is_given_back(run, control)) continue;
    // One setting can adjust another, so the model knows best. But a disabled one may show a stand-in.
    const std::string text =
        control.is_enabled() ? text_of(control.value()) : last_chosen_value(run, control.id);
    if (!text.empty()) next.set(control.id, text);
  }
}

}  // namespace microsims
