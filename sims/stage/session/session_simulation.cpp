// The part of a session that answers the Simulation view's settings, links, Reset and Undo.

#include <utility>

#include "stage/session/session.hpp"
#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

// Whether the learner has done more than choose settings.
bool has_actions(const Sim& sim, const Model& model, std::span<const TimedCommand> moves) {
  for (const TimedCommand& move : moves) {
    const Control* control = model.controls().find(move.command.id);
    if (!control || !survives_reset(sim, *control)) return true;
  }
  return false;
}

std::string replay_notice(const SkippedMoves& skipped) {
  if (skipped.count == 0) return stage_texts::setting_replayed;
  return fill(skipped.count == 1 ? stage_texts::replay_skipped_one : stage_texts::replay_skipped,
              {{"move", skipped.first}, {"count", skipped.count - 1}});
}

// Names a setting that the model has adjusted to fit the one with this id.
std::string adjustment_notice(const Sim& sim, std::string_view id, const Model& before,
                              const Model& after) {
  for (const Control& control : after.controls().all()) {
    if (control.id == id || !sim.effect_of(control)) continue;
    const Control& earlier = *before.controls().find(control.id);
    if (control.is_enabled() && earlier.is_enabled() && control.value() != earlier.value())
      return as_sentence(command_label(control, control.value()));
  }
  return {};
}

std::string spelled_out(const Sim& sim, const InitialSettings& settings) {
  std::string query = phrase({settings.seed});
  (void)settings.apply_to(*sim.make_model(settings.seed), &query);
  return query;
}

}  // namespace

std::optional<Error> Session::change_setting(std::string_view id, const Value& value) {
  const Control* control = find(id);
  const auto effect = control ? sim_->effect_of(*control) : std::nullopt;
  if (!effect || !keeps_settings_on_reset()) return set(id, value);

  const bool had_run = timeline_.now() > 0ms || has_actions(*sim_, model(), timeline_.past());
  if (effect != Effect::replays_moves && effect != Effect::starts_over) {
    auto error = set(id, value);
    // A stepper in the scene shows its effect by itself, and a figure's narrator words it.
    const bool needs_notice = had_run && page_.lists(id) && !sim_->is_specified;
    if (!error && needs_notice && effect == Effect::applies_from_now_on)
      notice_ = stage_texts::setting_applies.view();
    return error;
  }

  const auto changed = model().copy();
  if (auto error = changed->controls().set(id, value)) return error;
  const std::string adjustment = adjustment_notice(*sim_, id, model(), *changed);
  auto replacement = begin_replacement();
  if (find(id)->kind == ControlKind::slider) replacement->slider = id;
  if (effect == Effect::replays_moves && !timeline_.truncated()) {
    replay_with(*changed, std::move(replacement));
  } else {
    start_over_with(*changed, std::move(replacement));
    if (had_run) notice_ = stage_texts::setting_started_over.view();
  }
  notice_ = joined(notice_, adjustment);
  return std::nullopt;
}

std::optional<Error> Session::follow(const Idea& idea) {
  std::size_t first_move = timeline_.position().applied;
  for (std::string_view rest = idea.commands; !rest.empty();) {
    std::string_view value = take_until(rest, ',');
    const std::string_view id = take_until(value, '=');
    if (id == story_command) {
      show_story();
    } else if (id == clear_run_command) {
      clear_run();
      if (timeline_.past().empty()) first_move = 0;
    } else if (auto error = value.empty() ? press(id) : set_text(id, value)) {
      return error;
    }
  }
  if (is_in_simulation()) timeline_.mark_gesture(first_move);
  return std::nullopt;
}

// A page with `only` may have no Settings, and so no other way back to the author's. Beside an
// editor, each run starts afresh anyway.
bool Session::keeps_settings_on_reset() const {
  return !editor_ && is_in_simulation() && page_.offers_everything();
}

bool Session::has_run_to_clear() const {
  if (!is_in_simulation()) return false;
  if (const Control* button = find(clear_run_command)) return button->is_enabled();
  return timeline_.end() != Timeline::Position{};
}

void Session::clear_run() {
  if (!has_run_to_clear()) return;
  if (!find(clear_run_command)) return start_over_with(model(), begin_replacement());
  tasks_.leave(false);
  (void)press(clear_run_command);
  count_jump();
  playback_.clear_stops();
}

bool Session::can_undo() const {
  const Timeline::Position position = timeline_.position();
  return keeps_settings_on_reset() && (position.applied > 0 || replaced_runs_.latest_at(position));
}

void Session::undo() {
  if (!can_undo()) return;
  tasks_.leave(false);
  if (replaced_runs_.latest_at(timeline_.position())) {
    start_run(replaced_runs_.pop()->before);
  } else {
    // Rewinding starts from a checkpoint, so it is quick even in a long run.
    timeline_.go_to(timeline_.before_last_move(replaced_runs_.inherited_commands()));
    timeline_.wait_until(timeline_.now());
  }
  playback_.after_undo();
  notice_ = stage_texts::undone.view();
}

std::unique_ptr<Replacement> Session::begin_replacement() const {
  auto replacement = std::make_unique<Replacement>();
  const auto past = timeline_.past();
  replacement->before = {initial(), {past.begin(), past.end()}, timeline_.now()};
  return replacement;
}

void Session::start_over_with(const Model& chosen, std::unique_ptr<Replacement> replacement) {
  RunRecipe next{settings_.for_simulation()};
  carry_settings(*sim_, replacement->before, chosen, Carry::all_settings, next.settings);
  replace_run(next, std::move(replacement));
}

void Session::replay_with(const Model& chosen, std::unique_ptr<Replacement> replacement) {
  const Timeline::Position position = timeline_.position();
  const Replacement* latest = replaced_runs_.latest_at(position);
  const bool follows_replay = latest && latest->is_replay && position.at >= latest->after.at &&
                              position.applied == latest->after.applied;
  replacement->is_replay = true;
  replacement->original = RunRecipe{follows_replay ? latest->original : replacement->before};
  if (follows_replay) replacement->played_on = latest->played_on + position.at - latest->after.at;

  RunRecipe next{initial()};
  carry_settings(*sim_, replacement->before, chosen, Carry::replaying_settings, next.settings);
  const SkippedMoves skipped = replay_moves(*sim_, replacement->original, next);
  replace_run(next, std::move(replacement));
  if (skipped.count > 0 || has_actions(*sim_, model(), next.moves))
    notice_ = replay_notice(skipped);
}

void Session::replace_run(RunRecipe& next, std::unique_ptr<Replacement> replacement) {
  // Once every value is back at the author's, Restore Defaults has nothing to restore.
  InitialSettings authors = settings_.for_simulation();
  if (spelled_out(*sim_, next.settings) == spelled_out(*sim_, authors))
    next.settings = std::move(authors);
  const bool can_be_undone = !timeline_.truncated();
  tasks_.leave(false);
  start_run(next);
  timeline_.advance(replacement->played_on);
  playback_.clear_stops();
  replacement->after = timeline_.position();
  replaced_runs_.push(std::move(replacement));
  if (!can_be_undone) replaced_runs_ = {};
}

}  // namespace microsims
