#include "stage/session/task_player.hpp"

#include <algorithm>
#include <cmath>

namespace microsims {
namespace {

bool is_before(Timeline::Position one, Timeline::Position other) {
  return one.at < other.at || one.applied < other.applied;
}

}  // namespace

void TaskPlayer::set_hidden(bool hidden) {
  if (hidden) leave(true);
  if (is_hidden_ && !hidden) resume();
  is_hidden_ = hidden;
}

TaskPlayer::Screen TaskPlayer::screen() const {
  if (index_ == story_->size()) return Screen::finished;
  if (is_free_) return Screen::free;
  if (task().asks() && !is_answered_) return Screen::question;
  if (script_) return Screen::playing;
  return status_.kind == tasks::Status::Kind::won ? Screen::result : Screen::task;
}

StoryRecord::Place TaskPlayer::place() const {
  if (index_ == story_->size()) return {"end"};
  return {task().texts.id, is_free_, is_own_ && !is_shown_};
}

std::string TaskPlayer::cue() const {
  if (!is_in_task()) return {};
  return phrase({"task,", task().cue, screen() == Screen::result ? ",won" : ""});
}

bool TaskPlayer::offers_in_scene(std::string_view control) const {
  if (!is_in_task()) return true;
  if (screen() == Screen::question) return is_listed(control, task().answer_controls);
  return !script_ && task().uses(control);
}

bool TaskPlayer::locks(std::string_view control) const {
  if (!is_in_task() || is_listed(control, story_->unrelated_controls)) return false;
  if (screen() == Screen::question) return !is_listed(control, task().answer_controls);
  return is_puzzle() && !task().uses(control);
}

bool TaskPlayer::holds_clock() const {
  return is_in_task() && screen() == Screen::question && !has_moves();
}

TaskPlayer::Point TaskPlayer::point_of(const Timeline& timeline) {
  return {timeline.position(), timeline.model().record().total_marks()};
}

void TaskPlayer::begin(std::size_t index, std::string_view start) {
  TaskScript{start, timeline_.model()}.play(timeline_);
  open(index, point_of(timeline_));
  check();
}

void TaskPlayer::open(std::size_t index, Point start) {
  if (index != index_) hints_shown_ = 0;
  index_ = index;
  start_ = start;
  is_free_ = is_answered_ = is_shown_ = false;
  is_own_ = true;
  answer_ = hint_at_ = std::nullopt;
  status_ = {};
  script_.reset();
  attack_start_.reset();
  attack_end_.reset();
}

void TaskPlayer::join(std::size_t index, const Model& initial) {
  const tasks::Task& wanted = (*story_)[index];
  const auto run_of = [&initial](std::string_view script) {
    auto run = std::make_unique<Timeline>(initial.copy());
    TaskScript{script, run->model()}.play(*run);
    return run;
  };
  leave(false);
  index_ = index;
  auto start = run_of(wanted.start);
  const Timeline::Position position = timeline_.position();
  if (is_before(position, start->position())) return;
  if (wanted.carry && !continues(*start)) {
    // The start may have been carried over, in which case it carries over to itself.
    const auto commands = timeline_.commands().first(start->position().applied);
    Timeline prefix{initial.copy()};
    for (const auto& [at, command] : commands) {
      prefix.wait_until(at);
      if (!validate_command(prefix.model(), command)) prefix.append(command);
    }
    prefix.wait_until(start->now());
    if (const std::string carried = wanted.carry(prefix.model()); !carried.empty())
      start = run_of(carried);
  }
  if (!continues(*start)) return;
  open(index, point_of(*start));
  is_answered_ = position != start->position();
  is_own_ = !is_answered_;
  if (wanted.attack && !find_attack(initial)) return leave(false);
  check();
}

// Whether the run up to now begins with all of the other one.
bool TaskPlayer::continues(const Timeline& other) const {
  if (is_before(timeline_.position(), other.position())) return false;
  return std::equal(other.commands().begin(), other.commands().end(), timeline_.commands().begin(),
                    [](const TimedCommand& a, const TimedCommand& b) {
                      return a.at == b.at && a.command == b.command;
                    });
}

// A link doesn't say where its attack starts, so this looks for the point at which one leads to the
// rest of the run. Returns false if the run has locked moves that aren't a finished attack.
bool TaskPlayer::find_attack(const Model& initial) {
  const auto commands = timeline_.commands().first(timeline_.position().applied);
  Timeline design{initial.copy()};
  for (std::size_t i = 0; i < commands.size(); ++i) {
    design.wait_until(commands[i].at);
    if (i >= start_.applied && locks(commands[i].command.id)) {
      attack_start_ = point_of(design);
      TaskScript{task().attack(design.model()), design.model()}.play(design);
      attack_end_ = design.position();
      return continues(design) && attack_end_->applied == commands.size();
    }
    if (validate_command(design.model(), commands[i].command)) return false;
    design.append(commands[i].command);
  }
  return true;
}

void TaskPlayer::finish() {
  leave(false);
  index_ = story_->size();
}

void TaskPlayer::leave(bool can_return) {
  if (!is_free_ && !script_) left_at_ = timeline_.position();
  if (!can_return || script_) left_at_.reset();
  script_.reset();
  is_free_ = true;
}

bool TaskPlayer::resume() {
  if (left_at_ && left_at_->applied == timeline_.position().applied) is_free_ = false;
  check();
  return !is_free_;
}

bool TaskPlayer::intercept(const Command& command) {
  left_at_.reset();
  if (!is_in_task() || is_listed(command.id, story_->unrelated_controls)) return false;
  std::string_view pointable = screen() == Screen::question ? task().answer_controls : "";
  for (std::size_t answer = 0; !pointable.empty(); ++answer) {
    if (take_until(pointable, ',') != command.id) continue;
    give_answer(answer);
    return true;
  }
  script_.reset();
  // A new design starts from the cluster as it was before the attack.
  if (attack_start_ && task().uses(command.id)) rewind(*attack_start_);
  return false;
}

tasks::Attempt TaskPlayer::attempt() const {
  const std::span<const Mark> marks = timeline_.model().record().marks_since(start_.marks);
  const std::size_t moves = attack_start_ ? attack_start_->marks - start_.marks : marks.size();
  return {marks, marks.first(std::min(moves, marks.size())),
          attack_end_ && !is_before(timeline_.position(), *attack_end_)};
}

void TaskPlayer::check() {
  if (!is_in_task()) return;
  const Timeline::Position position = timeline_.position();
  if (timeline_.truncated() || is_before(position, start_)) return leave(false);
  if (!timeline_.at_end()) script_.reset();
  if (attack_start_ && is_before(position, *attack_start_)) {
    attack_start_.reset();
    attack_end_.reset();
  }
  if (screen() == Screen::question) return;
  if (!status_.is_final() || is_before(position, checked_at_)) {
    status_ = story_->judge(index_, attempt(), timeline_.model());
    checked_at_ = position;
  }
  if (screen() == Screen::result) record_win();
}

void TaskPlayer::record_win() {
  const char* id = task().texts.id;
  if (task().asks()) record_.add_answer(id, std::nullopt);
  if (!is_own_) return;
  record_.add(id, StoryRecord::Flag::done);
  record_.set_conclusion(id, status_.sentence);
  if (is_puzzle() && !is_shown_) record_.add_solution_by_hand(id);
}

void TaskPlayer::reword() {
  status_ = {};
  check();
}

Text TaskPlayer::hint() const {
  return hint_at_ == timeline_.position().applied ? task().sentences().hints[hints_shown_ - 1]
                                                  : Text{};
}

void TaskPlayer::give_answer(std::optional<std::size_t> answer) {
  restart();
  const auto answers = task().sentences().answers;
  if (answer && (*answer >= answers.size() || answers[*answer].empty())) return;
  is_answered_ = true;
  answer_ = answer;
  if (answer) record_.add_answer(task().texts.id, *answer + 1 == task().correct);
  if (task().controls.empty()) perform(task().solution);
  check();
}

void TaskPlayer::help() {
  if (has_more_hints()) {
    ++hints_shown_;
    hint_at_ = timeline_.position().applied;
    return;
  }
  rewind(start_);
  is_own_ = true;
  is_shown_ = is_puzzle();
  if (is_shown_) record_.add(task().texts.id, StoryRecord::Flag::shown);
  perform(task().solution);
}

void TaskPlayer::attack() {
  if (!task().attack || script_) return;
  if (attack_start_) rewind(*attack_start_);
  timeline_.wait_until(timeline_.now());  // forks the run if it has been rewound
  attack_start_ = point_of(timeline_);
  perform(task().attack(timeline_.model()));
}

void TaskPlayer::undo() {
  if (!has_moves()) return;
  const std::size_t last = timeline_.position().applied - 1;
  if (attack_start_) return rewind(*attack_start_);
  // Dragging a slider sends a command for each value that it passes, but is one move.
  const auto commands = timeline_.commands();
  const auto is_same_drag = [&](std::size_t i) {
    const Control* control = timeline_.model().controls().find(commands[i].command.id);
    return control && control->kind == ControlKind::slider &&
           commands[i].command.id == commands[last].command.id;
  };
  std::size_t first = last;
  while (first > start_.applied && is_same_drag(first - 1)) --first;
  rewind({commands[first].at, first});
  if (has_moves()) return;
  is_own_ = true;
  is_shown_ = false;
}

void TaskPlayer::restart() {
  // A failed attempt may have given the answer away, so trying again keeps the prediction.
  const bool keeps_answer = task().asks() && status_.kind == tasks::Status::Kind::lost;
  const auto answer = answer_;
  rewind(start_);
  open(index_, start_);
  if (keeps_answer) {
    is_answered_ = true;
    answer_ = answer;
  }
  check();
}

// Goes back to a position, and abandons what came after it.
void TaskPlayer::rewind(Timeline::Position position) {
  script_.reset();
  attack_start_.reset();
  attack_end_.reset();
  hint_at_.reset();
  status_ = {};
  if (position != timeline_.position()) timeline_.go_to(position);
  timeline_.wait_until(timeline_.now());
  playback_.continue_story();
  check();
}

void TaskPlayer::perform(std::string_view script) {
  playback_.continue_story();
  script_.emplace(script, timeline_.model());
  hint_at_.reset();
  leftover_ms_ = 0;
  skip(0ms);
}

void TaskPlayer::tick(double wall_seconds) {
  const double available_ms =
      leftover_ms_ + 1000 * wall_seconds * playback_.speed() * timeline_.model().time_scale();
  leftover_ms_ = available_ms - std::floor(available_ms);
  skip(Milliseconds{static_cast<std::int64_t>(available_ms)});
}

Milliseconds TaskPlayer::skip(Milliseconds time) {
  while (script_) {
    time = script_->play(timeline_, time);
    if (!script_->at_end()) break;
    script_.reset();
    if (attack_start_) {
      attack_end_ = timeline_.position();
    } else if (task().attack) {
      // A solution is only a design, so attack it.
      attack_start_ = point_of(timeline_);
      script_.emplace(task().attack(timeline_.model()), timeline_.model());
    }
  }
  check();
  return time;
}

}  // namespace microsims
