#include "stage/story/task_player.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace microsims {

void TaskPlayer::set_hidden(bool hidden) {
  if (hidden) leave(true);
  if (is_hidden_ && !hidden) resume();
  is_hidden_ = hidden;
}

TaskPlayer::Screen TaskPlayer::screen() const {
  if (is_free_) return Screen::free;
  if (index_ == story_->size()) return Screen::finished;
  if (task().asks() && !state_.is_answered) return Screen::question;
  if (state_.script) return Screen::playing;
  return state_.status.kind == tasks::Status::Kind::won ? Screen::result : Screen::task;
}

StoryRecord::Place TaskPlayer::place() const {
  if (index_ == story_->size()) return {"end", is_free_};
  return {task().texts.id, is_free_, state_.is_own && !state_.is_shown};
}

// A design that has been attacked is never decided, because changing it starts a new attempt.
bool TaskPlayer::is_decided() const {
  return state_.status.is_final() && !task().attack && !hides_loss();
}

bool TaskPlayer::is_budget_spent() const {
  const auto& [counts, most] = task().budget;
  return most > 0 && tasks::Attempt{attempt().moves}.count(counts) >= most;
}

bool TaskPlayer::hides_loss() const {
  if (!state_.status.is_foreseen || !is_puzzle()) return false;
  if (has_played_on() || !hints().empty() || is_budget_spent()) return false;
  int moves = 0;
  const Control* previous = nullptr;
  for (const Mark& mark : attempt().moves) {
    if (!mark.command || is_listed(mark.id, story_->unrelated_controls)) continue;
    const Control* control = model().controls().find(mark.id);
    const bool is_same_drag =
        control && control == previous && control->kind == ControlKind::slider;
    if (!is_same_drag && ++moves > task().depth) return false;
    previous = control;
  }
  for (const Control& control : model().controls().all()) {
    if (task().uses(control.id) && control.is_enabled()) return true;
  }
  return model().moving();
}

bool TaskPlayer::offers_in_scene(std::string_view control) const {
  if (!is_in_task()) return true;
  return screen() != Screen::question && task().uses(control);
}

bool TaskPlayer::locks(std::string_view control) const {
  if (!is_in_task() || is_listed(control, story_->unrelated_controls)) return false;
  return screen() == Screen::question || (is_puzzle() && !task().uses(control));
}

std::string_view TaskPlayer::spent_controls() const {
  return is_in_task() && is_budget_spent() && !is_decided() ? task().budget.counts : "";
}

bool TaskPlayer::holds_clock() const {
  if (!story()) return false;
  return screen() == Screen::finished || (screen() == Screen::question && !has_moves());
}

std::optional<Command> TaskPlayer::hand() const {
  if (!is_in_task() || is_puzzle() || task().asks() || screen() != Screen::task || has_moves() ||
      task().hides_hand)
    return std::nullopt;
  const Model& model = timeline_.model();
  for (std::string_view rest = task().solution; !rest.empty();) {
    std::optional<Command> command = command_in(take_until(rest, ' '), model);
    if (!command || !task().uses(command->id)) continue;
    const Control* control = model.controls().find(command->id);
    const bool is_set_already = control && command->value && control->value() == *command->value;
    if (!is_set_already) return command;
  }
  return std::nullopt;
}

TaskPlayer::MarkedPosition TaskPlayer::marked_position(const Timeline& timeline) {
  return {timeline.position(), timeline.model().record().total_marks()};
}

void TaskPlayer::begin(std::size_t index, std::string_view start) {
  TaskScript{start, timeline_.model()}.play(timeline_);
  open(index, marked_position(timeline_));
  check();
}

void TaskPlayer::open(std::size_t index, MarkedPosition start) {
  index_ = index;
  is_free_ = false;
  state_ = {.start = start};
}

void TaskPlayer::restore(std::size_t index, State state) {
  index_ = index;
  is_free_ = false;
  state_ = std::move(state);
  check();
}

void TaskPlayer::follow_restart() {
  state_ = {.is_answered = state_.is_answered, .answer = state_.answer};
  left_at_.reset();
}

void TaskPlayer::join(std::size_t index, const Timeline& start) {
  open(index, marked_position(start));
  state_.is_answered = timeline_.position() != start.position();
  state_.is_own = !state_.is_answered;
  if (task().attack && !find_attack()) return leave(false);
  check();
}

// A link doesn't say where its attack starts, which must be at its first locked move. Returns false if
// the rest of the run isn't the finished attack.
bool TaskPlayer::find_attack() {
  const auto moves = timeline_.past();
  for (std::size_t i = state_.start.applied; i < moves.size(); ++i) {
    if (!locks(moves[i].command.id)) continue;
    Timeline design = timeline_.copy_until({moves[i].at, i});
    state_.attack_start = marked_position(design);
    TaskScript{task().attack(design.model()), design.model()}.play(design);
    state_.attack_end = design.position();
    return design.now() <= timeline_.now() && are_same_moves(design.commands(), moves);
  }
  return true;
}

void TaskPlayer::finish() {
  leave(false);
  index_ = story_->size();
  is_free_ = false;
}

void TaskPlayer::leave(bool can_return) {
  if (!can_return || state_.script) {
    left_at_.reset();
  } else if (!is_free_) {
    left_at_ = timeline_.position();
  }
  state_.script.reset();
  is_free_ = true;
}

bool TaskPlayer::resume() {
  if (left_at_ && left_at_->applied == timeline_.position().applied) is_free_ = false;
  check();
  return !is_free_;
}

bool TaskPlayer::is_free_play(const Command& move) const {
  if (!is_in_task()) return false;
  return has_played_on() || (is_decided() && !is_listed(move.id, story_->unrelated_controls));
}

std::optional<Timeline::Position> TaskPlayer::attack_undone_by(const Command& move) const {
  if (!is_in_task() || is_listed(move.id, story_->unrelated_controls)) return std::nullopt;
  return task().uses(move.id) ? state_.attack_start : std::nullopt;
}

void TaskPlayer::before_command(const Command& command) {
  left_at_.reset();
  if (story() && screen() == Screen::finished) leave(false);
  prepare_to_fork();
  if (!is_in_task() || is_listed(command.id, story_->unrelated_controls)) return;
  state_.script.reset();
  if (is_decided() && !has_played_on()) state_.first_free_move = timeline_.position().applied;
  if (const auto start = attack_undone_by(command)) rewind(*start);
}

tasks::Attempt TaskPlayer::attempt() const {
  const std::span<const Mark> marks = timeline_.model().record().marks_since(state_.start.marks);
  const std::size_t moves =
      state_.attack_start ? state_.attack_start->marks - state_.start.marks : marks.size();
  return {marks, marks.first(std::min(moves, marks.size())),
          state_.attack_end && !is_before(timeline_.position(), *state_.attack_end)};
}

void TaskPlayer::check() {
  constexpr auto lost = tasks::Status::Kind::lost;
  if (!is_in_task()) return;
  const Timeline::Position position = timeline_.position();
  if (timeline_.truncated() || is_before(position, state_.start)) return leave(false);
  if (!timeline_.at_end()) state_.script.reset();
  if (state_.attack_start && is_before(position, *state_.attack_start)) {
    state_.attack_start.reset();
    state_.attack_end.reset();
  }
  if (screen() == Screen::question) return;
  if (state_.first_free_move >= position.applied) state_.first_free_move.reset();
  const bool was_foreseen = state_.status.is_foreseen;
  if (!state_.status.is_final() || is_before(position, state_.checked_at)) {
    state_.status = story_->judge(index_, attempt(), timeline_.model());
    state_.checked_at = position;
  } else if (state_.status.kind == lost && is_puzzle() && !task().attack && !has_played_on()) {
    // The loss stands, but the learner may hear of it many moves later, so its reason must keep up.
    state_.status = story_->judge(index_, attempt(), timeline_.model());
  }
  const bool has_lost = state_.lost_at && !is_before(position, *state_.lost_at);
  if (has_lost && state_.status.kind != lost)
    state_.status = {.kind = lost, .is_foreseen = was_foreseen};
  if (!has_lost && state_.status.kind == lost) state_.lost_at = position;
  if (screen() == Screen::result) record_win();
}

void TaskPlayer::record_win() {
  const char* id = task().texts.id;
  if (task().asks()) record_.add_answer(id, std::nullopt);
  if (!state_.is_own) return;
  record_.add(id, StoryRecord::Flag::done);
  record_.set_conclusion(id, state_.status.sentence);
  if (story_->is_scored(index_) && !state_.is_shown) record_.add_solution_by_hand(id);
}

std::vector<Text> TaskPlayer::hints() const {
  const auto all = task().sentences().hints;
  const auto opened = std::span{all}.first(record_.hints_opened(task().texts.id));
  return {opened.begin(), opened.end()};
}

void TaskPlayer::give_answer(std::optional<std::size_t> answer) {
  restart();
  const auto answers = task().sentences().answers;
  if (answer && (*answer >= answers.size() || answers[*answer].empty())) return;
  state_.is_answered = true;
  state_.answer = answer;
  if (answer) record_.add_answer(task().texts.id, *answer + 1 == task().correct);
  if (is_only_watched()) perform(task().solution);
  check();
}

void TaskPlayer::open_hint() {
  if (has_more_hints()) record_.open_hint(task().texts.id);
}

void TaskPlayer::show_solution() {
  if (screen() != Screen::task) return;
  rewind(state_.start);
  state_.is_own = true;
  state_.is_shown = story_->is_scored(index_);
  if (state_.is_shown) record_.add(task().texts.id, StoryRecord::Flag::shown);
  const auto& ending = task().solution_ending;
  perform(phrase({task().solution, ending ? " " + ending(timeline_.model()) : ""}));
}

void TaskPlayer::attack() {
  if (!task().attack || state_.script) return;
  if (state_.attack_start) rewind(*state_.attack_start);
  prepare_to_fork();
  timeline_.wait_until(timeline_.now());  // forks the run if it has been rewound
  state_.attack_start = marked_position(timeline_);
  perform(task().attack(timeline_.model()));
}

// Forgets what came after this position, since other commands will take its place.
void TaskPlayer::prepare_to_fork() {
  if (state_.lost_at && is_before(timeline_.position(), *state_.lost_at)) state_.lost_at.reset();
}

Timeline::Position TaskPlayer::position_after_undo() const {
  if (is_only_watched()) return state_.start;
  if (state_.attack_start) return *state_.attack_start;
  return timeline_.before_last_move(state_.start.applied);
}

void TaskPlayer::undo() {
  if (!can_undo()) return;
  const bool undoes_attack = state_.attack_start.has_value();
  rewind(position_after_undo());
  if (is_only_watched()) return open(index_, state_.start);
  if (undoes_attack || has_moves()) return;
  state_.is_own = true;
  state_.is_shown = false;
}

void TaskPlayer::restart() {
  // A failed attempt may have given the answer away, so trying again keeps the prediction.
  const bool keeps_answer = task().asks() && state_.status.kind == tasks::Status::Kind::lost;
  const auto answer = state_.answer;
  rewind(state_.start);
  open(index_, state_.start);
  if (keeps_answer) {
    state_.is_answered = true;
    state_.answer = answer;
  }
  check();
}

// Goes back to a position, and abandons what came after it.
void TaskPlayer::rewind(Timeline::Position position) {
  state_.script.reset();
  state_.attack_start.reset();
  state_.attack_end.reset();
  if (position.applied <= state_.start.applied) {
    state_.status = {};
    state_.lost_at.reset();
  }
  if (position != timeline_.position()) timeline_.go_to(position);
  prepare_to_fork();
  timeline_.wait_until(timeline_.now());
  playback_.continue_story();
  check();
}

void TaskPlayer::perform(std::string_view script) {
  playback_.continue_story();
  state_.script.emplace(script, timeline_.model());
  state_.leftover_ms = 0;
  skip(0ms);
}

void TaskPlayer::tick(double wall_seconds) {
  const double available_ms =
      state_.leftover_ms + 1000 * wall_seconds * playback_.speed() * timeline_.model().time_scale();
  state_.leftover_ms = available_ms - std::floor(available_ms);
  skip(Milliseconds{static_cast<std::int64_t>(available_ms)});
}

Milliseconds TaskPlayer::skip(Milliseconds time) {
  while (state_.script) {
    time = state_.script->play(timeline_, time);
    if (!state_.script->at_end()) break;
    state_.script.reset();
    if (state_.attack_start) {
      state_.attack_end = timeline_.position();
    } else if (task().attack) {
      // A solution is only a design, so attack it.
      state_.attack_start = marked_position(timeline_);
      state_.script.emplace(task().attack(timeline_.model()), timeline_.model());
    }
  }
  check();
  return time;
}

}  // namespace microsims
