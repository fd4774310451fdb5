#include "stage/session/run_recipe.hpp"

namespace microsims {
namespace {

bool is_replaying_setting(const Control* control) {
  return control && control->declared_effect == Effect::replays_moves;
}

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

// An idle model's clock stands still, so the log doesn't show that the learner waited. Without the extra
// wait, moves that followed each other would overlap under a slower setting.
void run_both_until(Milliseconds at, Model& original, Timeline& replay) {
  constexpr Milliseconds longest_wait = 30s;
  replay.advance(original.run(at - original.now()));
  if (at > 0ms && !original.moving()) replay.advance(longest_wait);
  // A link can have idle time.
  const Milliseconds idle = at - original.now();
  original.wait(idle);
  replay.wait_until(replay.now() + idle);
}

// Under other settings, the same message may have another number. Returns 0 if it isn't in flight.
MessageNumber counterpart_of(const Message& wanted, const Model& replayed) {
  MessageNumber found = 0;
  for (const Message& message : replayed.record().messages()) {
    const bool is_alike = message.is_in_flight() && message.kind == wanted.kind &&
                          message.from == wanted.from && message.to == wanted.to;
    if (is_alike && (found == 0 || message.number == wanted.number)) found = message.number;
  }
  return found;
}

}  // namespace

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

SkippedMoves replay_moves(const Sim& sim, const RunRecipe& original, Timeline& replay) {
  const auto before = sim.make_model(original.settings.seed);
  original.settings.apply_to(*before);
  const Model& after = replay.model();
  SkippedMoves skipped;
  for (const TimedCommand& move : original.moves) {
    run_both_until(move.at, *before, replay);
    // A script may have changed such a setting midway. The replay has one value throughout.
    if (!is_replaying_setting(before->controls().find(move.command.id))) {
      Command command = move.command;
      if (fault_of(command.id))
        command.value = phrase({"m", counterpart_of(targeted_message(*before, command), after)});
      replay.advance(time_until_enabled(after, command.id).value_or(0ms));
      if (!validate_command(after, command)) {
        replay.append(std::move(command), move.continues_gesture);
      } else if (skipped.count++ == 0) {
        skipped.first = history_label(*before, move.command);
      }
    }
    apply_command(*before, move.command);
  }
  run_both_until(original.end, *before, replay);
  return skipped;
}

}  // namespace microsims
