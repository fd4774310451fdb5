#include "stage/model/story_progress.hpp"

#include <algorithm>

#include "stage/model/model.hpp"

namespace microsims {
namespace {

std::size_t count_events_since(const Model& model, std::size_t marks_before, std::string_view id) {
  std::size_t count = 0;
  for (const Mark& mark : model.record().marks_since(marks_before)) {
    if (!mark.command && mark.id == id) ++count;
  }
  return count;
}

}  // namespace

MoveCursor::MoveCursor(std::span<const Move> moves, const Model& model)
    : moves_(moves), marks_before_command_(model.record().total_marks()) {
  enter(model);
}

std::optional<Command> MoveCursor::command(const Model& model) const {
  if (at_end() || !moves_.front().is_command()) return std::nullopt;
  const Move& move = moves_.front();
  if (move.pick) return move.pick(model);
  if (!move.value) return Command{move.control, std::nullopt};
  return Command{move.control, model.controls().value_of(move.control, move.value)};
}

bool MoveCursor::accepts(const Command& given, const Model& model) const {
  const char* alternative = at_end() ? nullptr : moves_.front().alternative;
  return command(model) == given || (alternative && given.id == alternative);
}

void MoveCursor::take_command(const Model& model) {
  marks_before_command_ = model.record().total_marks();
  next(model);
}

bool MoveCursor::update(const Model& model) {
  while (!at_end() && is_complete(moves_.front(), model)) next(model);
  if (at_end() || moves_.front().is_command()) return true;
  return model.moving() && model.now() - since_ < longest_story_wait;
}

void MoveCursor::next(const Model& model) {
  moves_ = moves_.subspan(1);
  enter(model);
}

void MoveCursor::enter(const Model& model) {
  since_ = model.now();
  if (at_end()) return;
  if (!moves_.front().caption.empty()) caption_ = moves_.front().caption;
  if (moves_.front().cue_name) cue_ = moves_.front().cue_name;
}

bool MoveCursor::is_complete(const Move& move, const Model& model) const {
  if (const auto due = command(model)) {
    const Control* control = model.controls().find(due->id);
    return control && due->value && control->value() == *due->value;
  }
  if (move.event) return count_events_since(model, marks_before_command_, move.event) > 0;
  if (move.until) return move.until(model);
  return !model.moving() || model.now() - since_ >= move.duration;
}

StoryProgress::StoryProgress(const Story& story, const Model& model) : story_(&story) {
  begin_moves(model, true);
}

std::size_t StoryProgress::count_events(std::string_view id, const Model& model) const {
  return count_events_since(model, marks_before_step_, id);
}

bool StoryProgress::needs_checks(Milliseconds now) const {
  if (phase_ == Phase::challenge) return now - latest_command_.at < longest_story_wait;
  return phase_ == Phase::running || (phase_ == Phase::ready && !has_drifted_);
}

void StoryProgress::before_command(const Command& command, const Model& model) {
  latest_command_ = {model.now(), latest_command_.commands + 1};
  if (!story_ || is_listed(command.id, story_->unrelated_controls)) return;
  just_finished_step_ = false;
  if (phase_ != Phase::ready && phase_ != Phase::running) return;
  if ((has_drifted_ && !results_.empty()) || !cursor_.accepts(command, model)) {
    phase_ = Phase::away;
    return;
  }
  cursor_.take_command(model);
  phase_ = Phase::running;
}

void StoryProgress::after_command(const Model& model) {
  check(model);
}

void StoryProgress::after_time(const Model& model) {
  if (phase_ == Phase::ready && starts_by_waiting(model)) {
    phase_ = Phase::running;
    just_finished_step_ = false;
  }
  if (phase_ == Phase::ready) has_drifted_ = true;
  // A command in the middle of a step is due at an exact time, and that time has passed.
  if (phase_ == Phase::running && cursor_.command(model)) phase_ = Phase::away;
  if (is_story_check_due(model) && needs_checks(model.now() - 1ms)) check(model);
}

bool is_story_check_due(const Model& model) {
  return model.now() % story_check_interval == 0ms || !model.moving();
}

bool StoryProgress::starts_by_waiting(const Model& model) const {
  return !cursor_.at_end() && !cursor_.command(model);
}

void StoryProgress::begin_moves(const Model& model, bool is_preparation) {
  phase_ = Phase::ready;
  is_preparing_ = is_preparation;
  has_drifted_ = false;
  step_start_ = {model.now(), latest_command_.commands};
  marks_before_step_ = model.record().total_marks();
  cursor_ = {is_preparation ? step().prepare : step().moves, model};
  // Skip the settings that are already in place, so that the cursor is at the first command.
  if (cursor_.command(model)) (void)cursor_.update(model);
  if (!cursor_.at_end()) return;
  if (is_preparation) {
    begin_moves(model, false);
  } else if (!step().checks.empty()) {
    begin_challenge(model);
  }
}

void StoryProgress::begin_challenge(const Model& model) {
  phase_ = Phase::challenge;
  challenge_start_ = latest_command_ = {model.now(), latest_command_.commands};
  marks_before_step_ = model.record().total_marks();
}

void StoryProgress::check(const Model& model) {
  if (phase_ == Phase::challenge) {
    const auto is_met = [&model](const Check& each) { return each.is_met(model); };
    if (std::all_of(step().checks.begin(), step().checks.end(), is_met)) finish_step(model);
  } else if (phase_ == Phase::running) {
    if (!cursor_.update(model)) {
      phase_ = Phase::away;
    } else if (cursor_.at_end() && is_preparing_) {
      begin_moves(model, false);
    } else if (cursor_.at_end()) {
      step().checks.empty() ? finish_step(model) : begin_challenge(model);
    }
  }
}

void StoryProgress::finish_step(const Model& model) {
  final_cue_ = cursor_.cue() ? cursor_.cue() : step().cue;
  results_.push_back(
      {story_->sentence(step().result, model), {model.now(), latest_command_.commands}});
  just_finished_step_ = true;
  if (results_.size() < story_->steps.size()) {
    begin_moves(model, true);
  } else {
    phase_ = Phase::finished;
  }
}

}  // namespace microsims
