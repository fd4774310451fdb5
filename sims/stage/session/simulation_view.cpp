#include "stage/session/simulation_view.hpp"

#include "stage/link/link_format.hpp"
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

// Plays the run again on the side, so that nothing changes unless it gets to the end.
class SimulationView::Replay : public Job {
 public:
  // `chosen` is a model that has the learner's settings.
  Replay(SimulationView& view, const Model& chosen, std::string adjustment)
      : view_(view),
        run_(view.run_),
        gesture_(run_.gesture()),
        original_(view.played_run()),
        settings_(run_.initial()),
        adjustment_(std::move(adjustment)) {
    carry_settings(original_, chosen, Carry::replaying_settings, settings_);
    if (view.replaced_.empty()) return;
    const Replacement& latest = view.replaced_.back();
    const Timeline::Position position = run_.timeline().position();
    const bool follows_replay = latest.original && position.at >= latest.after.at &&
                                position.applied == latest.after.applied;
    if (!follows_replay) return;
    original_ = *latest.original;
    played_on_ = latest.played_on + position.at - latest.after.at;
  }

  bool step() override {
    // Setting up a large model takes about as long as a move, so each has a step of its own.
    if (!first_model_) {
      settings_ = view_.authors_if_alike(std::move(settings_));
      first_model_ = run_.new_model(original_.settings);
      return true;
    }
    if (!replayer_) {
      replayer_.emplace(original_, first_model_->copy(), run_.new_model(settings_), played_on_);
      return true;
    }
    if (replayer_->step()) return true;
    show(*replayer_);
    return false;
  }

  double progress() const override { return replayer_ ? replayer_->progress() : 0; }

 private:
  void show(Replayer& replayer) {
    Replacement replacement = view_.begin_replacement(gesture_);
    replacement.original = original_;
    replacement.played_on = played_on_;
    view_.start_instead(settings_, std::move(replayer.replay()), std::move(replacement));
    const bool had_moves =
        replayer.skipped().count > 0 || has_actions(run_.model(), run_.timeline().past());
    view_.show_notice(joined(had_moves ? replay_notice(replayer.skipped()) : "", adjustment_));
    view_.is_notice_of_replay_ = true;
  }

  SimulationView& view_;
  ActiveRun& run_;
  ActiveRun::Gesture gesture_;
  RunRecipe original_;
  Milliseconds played_on_ = 0ms;
  InitialSettings settings_;
  std::string adjustment_;
  std::unique_ptr<Model> first_model_;  // of the original
  std::optional<Replayer> replayer_;
};

bool SimulationView::is_on_screen() const {
  return !tasks_.story() || tasks_.screen() == TaskPlayer::Screen::free;
}

// A page with `only` may have no Settings, and so no other way back to the author's.
bool SimulationView::keeps_settings_on_reset() const {
  return !run_.sim().starts_runs_afresh && is_on_screen() && page_.offers_everything();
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
  start_over_with(settings_to_keep(played_run(), run_.model()));
}

std::optional<Error> SimulationView::replace_run(std::string_view setting, const Value& value,
                                                 Effect effect) {
  const auto changed = run_.model().copy();
  if (auto error = changed->controls().set(setting, value)) return error;
  std::string adjustment = adjustment_notice(setting, run_.model(), *changed);
  if (effect == Effect::replays_moves && !run_.timeline().truncated()) {
    run_.work().start(std::make_unique<Replay>(*this, *changed, std::move(adjustment)));
    return std::nullopt;
  }
  // A slider's second value finds the run empty already, but must not erase the first one's notice.
  const std::string_view started_over = stage_texts::setting_started_over.view();
  const bool is_news = has_played() || notice().starts_with(started_over);
  RunRecipe played = played_run();
  played.moves.push_back({played.end, {std::string{setting}, value}});
  start_over_with(settings_to_keep(played, *changed));
  show_notice(joined(is_news ? started_over : "", adjustment));
  return std::nullopt;
}

bool SimulationView::prepare_for_move() {
  notice_.clear();
  if (run_.timeline().at_end() || !keeps_settings_on_reset())
    return run_.add_to_gesture(run_.gesture());
  // The move cuts off the rest of the run, which its Undo must bring back.
  Replacement replacement = begin_replacement(run_.gesture());
  const bool continues_gesture = !run_.timeline().truncated() || replacement.continues_gesture;
  finish_replacement(std::move(replacement));
  return continues_gesture;
}

bool SimulationView::can_undo() const {
  return keeps_settings_on_reset() && (!run_.timeline().commands().empty() || !replaced_.empty());
}

void SimulationView::undo() {
  if (!can_undo()) return;
  if (const auto start = start_of_last_gesture()) {
    run_.prepare_jump(*start, [this] { take_back_gesture(); });
  } else {
    take_back_gesture();
  }
}

// Empty if the learner has made no move since the run replaced another.
std::optional<Timeline::Position> SimulationView::start_of_last_gesture() const {
  const std::size_t inherited = replaced_.empty() ? 0 : replaced_.back().after.applied;
  const std::size_t moves = run_.timeline().commands().size();
  if (moves <= inherited) return std::nullopt;
  return run_.timeline().before_last_move(inherited, moves);
}

void SimulationView::take_back_gesture() {
  tasks_.leave(false);
  for (bool is_mid_gesture = true; is_mid_gesture && can_undo();) {
    const auto start = start_of_last_gesture();
    is_mid_gesture = start ? take_back_moves(*start) : take_back_replacement();
  }
  run_.playback().after_undo();
  show_notice(stage_texts::undone.view());
}

// These two return whether the gesture began before what they took back.
bool SimulationView::take_back_moves(Timeline::Position start) {
  Timeline& timeline = run_.timeline();
  const bool continues_gesture = timeline.commands()[start.applied].continues_gesture;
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

Replacement SimulationView::begin_replacement(ActiveRun::Gesture gesture) {
  return {run_.initial(), run_.timeline().copy(), run_.add_to_gesture(gesture)};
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

// Once every value is back at the author's, Restore Defaults has nothing to restore.
InitialSettings SimulationView::authors_if_alike(InitialSettings settings) const {
  const InitialSettings& authors = run_.settings().authors();
  if (are_alike(run_.sim(), settings, authors)) return authors;
  return settings;
}

void SimulationView::start_over_with(InitialSettings next) {
  next = authors_if_alike(std::move(next));
  Timeline empty{run_.new_model(next)};
  start_instead(std::move(next), std::move(empty), begin_replacement(run_.gesture()));
}

void SimulationView::start_instead(InitialSettings next, Timeline run, Replacement replacement) {
  tasks_.leave(false);
  run_.start(std::move(next), std::move(run));
  run_.playback().clear_stops();
  finish_replacement(std::move(replacement));
}

}  // namespace microsims
