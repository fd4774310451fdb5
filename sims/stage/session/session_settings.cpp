// The part of a session that keeps the Simulation view's run in step with the learner's settings.

#include <algorithm>
#include <utility>

#include "stage/session/session.hpp"

namespace microsims {
namespace {

// What the learner does in the scene, or answers to a prompt, belongs to the run instead.
bool survives_reset(const Sim& sim, const Control& control) {
  if (sim.settings.effect_of(control.id)) return true;
  if (control.kind == ControlKind::button || control.prompt) return false;
  return control.place == ControlPlace::explore && !is_listed(control.id, sim.unlisted);
}

bool is_learner_move(const Sim& sim, const Model& model, const Command& command) {
  const Control* control = model.controls().find(command.id);
  return !control || !survives_reset(sim, *control);
}

void reset_keeping_speed(Playback& playback) {
  const double speed = playback.speed();
  playback.reset();
  playback.set_speed(speed);
}

// An idle model's clock stands still, so the log doesn't show that the learner waited. This adds the
// waits, or else moves that followed each other would overlap under a slower setting.
void add_waits(SettingChange& change, Model& original) {
  constexpr Milliseconds longest_wait = 30s;
  Milliseconds added = 0ms;
  const auto postpone = [&](Milliseconds& at) {
    original.wait(at - original.now());
    if (at > 0ms && !original.moving()) added += longest_wait;
    at += added;
  };
  for (TimedCommand& each : change.commands) {
    postpone(each.at);
    apply_command(original, each.command);
  }
  postpone(change.end);
}

// Returns false if the command isn't possible in this run. A fault names its message by number, which
// may now belong to another message.
bool repeat_command(Timeline& run, const Command& command) {
  if (fault_of(command.id)) return false;
  if (const auto wait = time_until_enabled(run.model(), command.id)) run.advance(*wait);
  if (validate_command(run.model(), command)) return false;
  run.append(command);
  return true;
}

}  // namespace

std::optional<Error> Session::change_setting(std::string_view id, const Value& value) {
  const auto effect = sim_->settings.effect_of(id);
  // A figure's model restarts itself and says so, since it may keep earlier results for comparison.
  if (!effect || !keeps_settings_on_reset() || sim_->is_specified) return set(id, value);

  SettingChange change{.effect = *effect};
  if (*effect == SettingEffect::replays_moves && timeline_.truncated())
    change.effect = SettingEffect::starts_over;
  // Each of several changes in a row replays the original moves, since one may have left some out.
  const bool continues = setting_change_ && setting_change_->effect == *effect;
  if (continues) {
    change = *setting_change_;
  } else {
    const auto past = timeline_.commands().first(timeline_.position().applied);
    change.commands.assign(past.begin(), past.end());
    change.end = timeline_.now();
    if (change.effect == SettingEffect::replays_moves) add_waits(change, *new_model());
  }
  const bool had_run =
      change.end > 0ms ||
      std::any_of(change.commands.begin(), change.commands.end(), [this](const TimedCommand& each) {
        return is_learner_move(*sim_, model(), each.command);
      });

  const std::string control{id};  // `id` may point into the model, which is about to be replaced
  if (auto error = set(control, value)) return error;
  if (change.effect == SettingEffect::starts_over) clear_run();
  if (change.effect == SettingEffect::replays_moves) replay_moves(change);
  if (had_run) setting_change_ = std::move(change);
  return std::nullopt;
}

// The whole replay uses the current settings, so no part of it stands under another setting's name.
void Session::replay_moves(SettingChange& change) {
  clear_run();
  change.has_skipped_moves = false;
  Milliseconds previous = 0ms;
  for (const TimedCommand& each : change.commands) {
    if (!is_learner_move(*sim_, model(), each.command)) continue;
    timeline_.advance(each.at - previous);
    previous = each.at;
    if (!repeat_command(timeline_, each.command)) change.has_skipped_moves = true;
  }
  timeline_.advance(change.end - previous);
}

// A page with `only` may have no Settings, and so no other way back to the author's. Beside an
// editor, each run starts afresh anyway.
bool Session::keeps_settings_on_reset() const {
  return !editor_ && is_in_simulation() && page_.offers_everything();
}

void Session::clear_run() {
  if (!has_run_to_clear()) return;
  tasks_.leave(false);
  if (find(clear_run_command)) {
    (void)press(clear_run_command);
    count_jump();
  } else {
    use_settings(learner_settings());
    restart();
  }
  reset_keeping_speed(playback_);
}

bool Session::has_run_to_clear() const {
  if (!is_in_simulation()) return false;
  if (const Control* button = find(clear_run_command)) return button->is_enabled();
  return timeline_.end() != Timeline::Position{};
}

// The author's settings, plus those that now differ. One setting can change another, so each is
// compared with a model that has the ones before it.
InitialSettings Session::learner_settings() const {
  InitialSettings settings = simulation_settings();
  auto fresh = new_model(settings);
  for (const Control* control : controls_) {
    if (is_builtin(control->id) || !survives_reset(*sim_, *control)) continue;
    if (fresh->controls().find(control->id)->value() == control->value()) continue;
    settings.values.emplace_back(control->id, text_of(control->value()));
    fresh = new_model(settings);
  }
  return settings;
}

}  // namespace microsims
