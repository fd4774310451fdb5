#include "stage/session/simulation_view.hpp"

#include "stage/session/link_format.hpp"
#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

// Whether the learner has done more than choose settings.
bool has_actions(const Model& model, std::span<const TimedCommand> moves) {
  for (const TimedCommand& move : moves) {
    const Control* control = model.controls().find(move.command.id);
    if (!control || !survives_reset(*control)) return true;
  }
  return false;
}

std::string replay_notice(const SkippedMoves& skipped) {
  if (skipped.count == 0) return stage_texts::setting_replayed;
  return fill(skipped.count == 1 ? stage_texts::replay_skipped_one : stage_texts::replay_skipped,
              {{"move", skipped.first}, {"count", skipped.count - 1}});
}

// Names a setting that the model has adjusted to fit the one with this id.
std::string adjustment_notice(std::string_view id, const Model& before, const Model& after) {
  for (const Control& control : after.controls().all()) {
    if (control.id == id || !control.declared_effect) continue;
    const Control& earlier = *before.controls().find(control.id);
    if (control.is_enabled() && earlier.is_enabled() && control.value() != earlier.value())
      return as_sentence(command_label(control, control.value()));
  }
  return {};
}

}  // namespace

bool SimulationView::is_on_screen() const {
  return !tasks_.story() || tasks_.screen() == TaskPlayer::Screen::free;
}

// A page with `only` may have no Settings, and so no other way back to the author's. Beside an
// editor, each run starts afresh anyway.
bool SimulationView::keeps_settings_on_reset() const {
  return !run_.editor() && is_on_screen() && page_.offers_everything();
}

// The button adds to the run, so Share would never come back once a run has outgrown a link. Half
// a link is left for what follows.
const Control* SimulationView::clear_button() const {
  const Control* button = run_.model().controls().find(clear_run_command);
  // The button would keep a link's settings in place of the author's.
  if (!button || run_.initial().is_borrowed) return nullptr;
  const auto moves = run_.timeline().past();
  const bool has_room = moves.size() < max_link_commands / 2 &&
                        write_commands({moves.begin(), moves.end()}).size() < max_link_bytes / 2;
  return has_room ? button : nullptr;
}

bool SimulationView::has_run_to_clear() const {
  if (!is_on_screen()) return false;
  // This runs on every update of the page, and clear_button() formats the whole run.
  const Control* button = run_.model().controls().find(clear_run_command);
  if (button && button->is_enabled()) return true;
  return !run_.is_empty() && !clear_button();
}

bool SimulationView::has_played() const {
  const Timeline& timeline = run_.timeline();
  return timeline.now() > 0ms || has_actions(run_.model(), timeline.past());
}

void SimulationView::start_over() {
  start_instead(settings_to_keep(played_run(), run_.model()), begin_replacement());
}

std::optional<Error> SimulationView::replace_run(std::string_view setting, const Value& value,
                                                 Effect effect) {
  const auto changed = run_.model().copy();
  if (auto error = changed->controls().set(setting, value)) return error;
  const std::string adjustment = adjustment_notice(setting, run_.model(), *changed);
  const bool replays = effect == Effect::replays_moves && !run_.timeline().truncated();
  std::string news;
  if (replays) {
    news = replay_with(*changed);
  } else {
    // A slider's second value finds the run empty already, but must not erase the first one's notice.
    const std::string_view started_over = stage_texts::setting_started_over.view();
    if (has_played() || notice().starts_with(started_over)) news = started_over;
    RunRecipe played = played_run();
    played.moves.push_back({played.end, {std::string{setting}, value}});
    start_instead(settings_to_keep(played, *changed), begin_replacement());
  }
  show_notice(joined(news, adjustment));
  is_notice_of_replay_ = replays;
  return std::nullopt;
}

bool SimulationView::prepare_for_move() {
  notice_.clear();
  if (run_.timeline().at_end() || !keeps_settings_on_reset()) return run_.add_to_gesture();
  // The move cuts off the rest of the run, which its Undo must bring back.
  Replacement replacement = begin_replacement();
  const bool continues_gesture = !run_.timeline().truncated() || replacement.continues_gesture;
  finish_replacement(std::move(replacement));
  return continues_gesture;
}

bool SimulationView::can_undo() const {
  return keeps_settings_on_reset() && (!run_.timeline().commands().empty() || !replaced_.empty());
}

void SimulationView::undo() {
  if (!can_undo()) return;
  tasks_.leave(false);
  for (bool is_mid_gesture = true; is_mid_gesture && can_undo();) {
    const std::size_t inherited = replaced_.empty() ? 0 : replaced_.back().after.applied;
    const bool has_own_moves = run_.timeline().commands().size() > inherited;
    is_mid_gesture = has_own_moves ? take_back_moves(inherited) : take_back_replacement();
  }
  run_.playback().after_undo();
  show_notice(stage_texts::undone.view());
}

// These two return whether the gesture began before what they took back.
bool SimulationView::take_back_moves(std::size_t kept) {
  Timeline& timeline = run_.timeline();
  const Timeline::Position start = timeline.before_last_move(kept, timeline.commands().size());
  const bool continues_gesture = timeline.commands()[start.applied].continues_gesture;
  // Rewinding starts from a checkpoint, so it is quick even in a long run.
  timeline.go_to(start);
  timeline.wait_until(timeline.now());
  return continues_gesture;
}

bool SimulationView::take_back_replacement() {
  Replacement replacement = std::move(replaced_.back());
  replaced_.pop_back();
  run_.exchange(replacement.settings, replacement.before);
  run_.timeline().on_jump();
  return replacement.continues_gesture;
}

std::string_view SimulationView::notice() const {
  return run_.counters().jumps == jumps_at_notice_ ? notice_ : std::string_view{};
}

void SimulationView::show_notice(std::string_view notice) {
  notice_ = notice;
  jumps_at_notice_ = run_.counters().jumps;
  is_notice_of_replay_ = false;
}

RunRecipe SimulationView::played_run() const {
  const auto moves = run_.timeline().past();
  return {run_.initial(), {moves.begin(), moves.end()}, run_.timeline().now()};
}

Replacement SimulationView::begin_replacement() {
  return {run_.initial(), run_.timeline().copy(), run_.add_to_gesture()};
}

void SimulationView::finish_replacement(Replacement replacement) {
  // Both limits bound memory.
  constexpr std::size_t most_runs = 30, runs_with_checkpoints = 2;
  if (replacement.before.truncated()) return replaced_.clear();
  replacement.after = run_.timeline().position();
  // One drag of a slider replaces the run many times, but takes up one place.
  if (replacement.continues_gesture && !replaced_.empty() &&
      replaced_.back().after.applied == replacement.before.commands().size()) {
    replacement.settings = std::move(replaced_.back().settings);
    replacement.before = std::move(replaced_.back().before);
    replacement.continues_gesture = replaced_.back().continues_gesture;
    replaced_.pop_back();
  }
  if (replaced_.size() == most_runs) replaced_.erase(replaced_.begin());
  if (replaced_.size() >= runs_with_checkpoints)
    replaced_[replaced_.size() - runs_with_checkpoints].before.keep_first_checkpoint();
  replaced_.push_back(std::move(replacement));
}

InitialSettings SimulationView::settings_to_keep(const RunRecipe& played,
                                                 const Model& chosen) const {
  InitialSettings next = run_.settings().authors();
  carry_settings(played, chosen, Carry::all_settings, next);
  return next;
}

// Returns the notice, which is empty if there was nothing to replay.
std::string SimulationView::replay_with(const Model& chosen) {
  const Timeline::Position position = run_.timeline().position();
  const RunRecipe played = played_run();
  const Replacement* latest = replaced_.empty() ? nullptr : &replaced_.back();
  const bool follows_replay = latest && latest->original && position.at >= latest->after.at &&
                              position.applied == latest->after.applied;
  Replacement replacement = begin_replacement();
  replacement.original = follows_replay ? *latest->original : played;
  if (follows_replay) replacement.played_on = latest->played_on + position.at - latest->after.at;

  InitialSettings next = run_.initial();
  carry_settings(played, chosen, Carry::replaying_settings, next);
  const SkippedMoves skipped = start_instead(std::move(next), std::move(replacement));
  if (skipped.count == 0 && !has_actions(run_.model(), run_.timeline().past())) return {};
  return replay_notice(skipped);
}

SkippedMoves SimulationView::start_instead(InitialSettings next, Replacement replacement) {
  // Once every value is back at the author's, Restore Defaults has nothing to restore.
  if (are_alike(run_.sim(), next, run_.settings().authors())) next = run_.settings().authors();
  tasks_.leave(false);
  run_.start(std::move(next));
  SkippedMoves skipped;
  if (replacement.original) {
    skipped = replay_moves(run_.sim(), *replacement.original, run_.timeline());
    run_.playback().after_restart();
    run_.after_jump();
    run_.timeline().advance(replacement.played_on);
  }
  run_.playback().clear_stops();
  finish_replacement(std::move(replacement));
  return skipped;
}

}  // namespace microsims
