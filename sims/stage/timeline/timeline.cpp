#include "stage/timeline/timeline.hpp"

#include <algorithm>
#include <utility>

namespace microsims {
namespace {

constexpr Milliseconds initial_checkpoint_interval = 1000ms;
constexpr std::size_t initial_commands_per_checkpoint = 8;

// The limit on checkpoints, which bounds memory. Reaching it drops every other checkpoint and
// doubles the spacing between them, both in time and in commands.
std::size_t max_checkpoints(const Model& model) {
  constexpr std::size_t usual = 32, most = 512;
  if (!model.is_slow_to_simulate()) return usual;
  return std::clamp(static_cast<std::size_t>(model.now() / 2s), usual, most);
}

}  // namespace

Timeline::Position Timeline::position_at(Milliseconds at) const {
  const auto first_later_command =
      std::upper_bound(commands_.begin(), commands_.end(), at,
                       [](Milliseconds t, const TimedCommand& command) { return t < command.at; });
  return {at, static_cast<std::size_t>(first_later_command - commands_.begin())};
}

Timeline::Position Timeline::previous_stop() const {
  // If commands were applied at this very time, undo them first without moving the clock.
  if (applied_count_ > 0 && commands_[applied_count_ - 1].at == now())
    return {now(), position_at(now() - 1ms).applied};
  Milliseconds at = beginning_;
  for (const Mark& mark : record().marks()) {
    if (mark.at < now()) at = std::max(at, mark.at);
  }
  return position_at(at);
}

Timeline::Position Timeline::next_stop() const {
  // If commands are due at this very time, apply them first without moving the clock.
  if (applied_count_ < commands_.size() && commands_[applied_count_].at <= now())
    return position_at(now());
  Milliseconds at = end_;
  for (const Mark& mark : record().marks()) {
    if (mark.at > now()) at = std::min(at, mark.at);
  }
  const std::size_t commands_before = position_at(at - 1ms).applied;
  const bool command_due =
      commands_before < commands_.size() && commands_[commands_before].at == at;
  return command_due ? Position{at, commands_before} : position_at(at);
}

Timeline::Position Timeline::before_last_move(std::size_t kept, std::size_t count) const {
  std::size_t first = count - 1;
  while (first > kept && commands_[first].continues_gesture) --first;
  return {std::max(beginning_, commands_[first].at - commands_[first].dragged_for), first};
}

std::vector<UnmadeMove> Timeline::unmade_until(Position position) const {
  std::vector<UnmadeMove> moves;
  for (const UnmadeMove& move : unmade_) {
    if (move.at <= position.at && move.applied <= position.applied) moves.push_back(move);
  }
  return moves;
}

void Timeline::append(Command command, bool continues_gesture) {
  checkpoint_if_due();
  fork();
  std::string message;
  if (fault_of(command.id)) message = lasting_name(*model_, targeted_message(*model_, command));
  commands_.push_back({now(), std::move(command), continues_gesture, std::move(message)});
  apply_next_command();
  if (commands_.size() > max_commands) truncate();
}

void Timeline::take_back_last_command() {
  const Milliseconds end = end_;
  move_to({commands_.back().at, commands_.size() - 1});
  discard_future();
  wait_until(end);
  if (on_jump) on_jump();
}

bool Timeline::advance(Milliseconds time) {
  checkpoint_if_due();
  bool finished = false;
  while (time > 0ms && !finished) {
    const bool command_ahead = applied_count_ < commands_.size();
    const Milliseconds until = command_ahead ? commands_[applied_count_].at : std::max(end_, now());
    if (command_ahead && (until <= now() || !model_->moving())) {
      model_->wait(until - now());
      apply_next_command();
      continue;
    }
    Milliseconds step = std::min(time, checkpoint_interval_);
    if (command_ahead) step = std::min(step, until - now());
    const Milliseconds passed = model_->run(step);
    time -= passed;
    checkpoint_if_due();
    finished = !command_ahead && passed < step;
    // A run that came from a link may end with idle time.
    if (finished) model_->wait(std::max<Milliseconds>(0ms, until - now()));
  }
  end_ = std::max(end_, now());
  if (at_end()) end_model_.reset();
  return !finished;
}

void Timeline::wait_until(Milliseconds at) {
  checkpoint_if_due();
  fork();
  run_until(at);
  end_ = now();
}

void Timeline::go_to(Position position) {
  move_to(position);
  if (on_jump) on_jump();
}

bool Timeline::move_toward(Position position) {
  if (position.applied > 0) position.at = std::max(position.at, commands_[position.applied - 1].at);
  start_near(position);
  const bool has_command = applied_count_ < position.applied;
  const Milliseconds due = has_command ? commands_[applied_count_].at : position.at;
  if (now() < due) {
    run_until(end_of_slice(due));
  } else if (has_command) {
    apply_next_command();
    checkpoint_if_due();
  }
  if (at_end()) end_model_.reset();
  return !is_before(this->position(), position);
}

void Timeline::take_bookmark_from(Timeline twin) {
  bookmark_ = {twin.applied_count_, std::move(twin.model_)};
  // On its way, the copy may have rebuilt checkpoints that were freed.
  checkpoints_ = std::move(twin.checkpoints_);
  checkpoint_interval_ = twin.checkpoint_interval_;
  commands_per_checkpoint_ = twin.commands_per_checkpoint_;
}

void Timeline::swap_runs() {
  if (!other_run_) return;
  move_to(end());
  auto other = std::move(other_run_);
  exchange(*other);
  other_run_ = std::move(other);
  if (on_jump) on_jump();
}

Timeline Timeline::copy() const {
  Timeline twin = copy_with(model_->copy(), applied_count_);
  if (end_model_) twin.end_model_ = end_model_->copy();
  return twin;
}

Timeline Timeline::copy_until(Position position) const {
  Timeline shorter = copy();
  shorter.move_to(position);
  shorter.discard_future();
  return shorter;
}

// `model` is the state after that many commands.
Timeline Timeline::copy_with(std::unique_ptr<Model> model, std::size_t applied) const {
  Timeline twin{std::move(model)};
  twin.commands_ = commands_;
  twin.unmade_ = unmade_;
  twin.applied_count_ = applied;
  twin.beginning_ = beginning_;
  twin.end_ = end_;
  twin.truncated_ = truncated_;
  twin.checkpoints_ = checkpoints_;
  twin.bookmark_ = bookmark_;
  twin.checkpoint_interval_ = checkpoint_interval_;
  twin.commands_per_checkpoint_ = commands_per_checkpoint_;
  return twin;
}

void Timeline::apply_next_command() {
  apply_command(*model_, commands_[applied_count_++].command);
}

// Advances the model to `at` in slices, taking checkpoints along the way. This also rebuilds them
// after keep_first_checkpoint().
void Timeline::run_until(Milliseconds at) {
  while (now() < at) {
    model_->wait(std::min(at - now(), checkpoint_interval_));
    checkpoint_if_due();
  }
}

const Timeline::Checkpoint& Timeline::checkpoint_before(Position position) const {
  const Checkpoint* nearest = &checkpoints_.front();
  for (const Checkpoint& checkpoint : checkpoints_) {
    if (!is_before(position, checkpoint.position())) nearest = &checkpoint;
  }
  const bool is_bookmark_nearer = bookmark_.model && !is_before(position, bookmark_.position()) &&
                                  !is_before(bookmark_.position(), nearest->position());
  return is_bookmark_nearer ? bookmark_ : *nearest;
}

// Goes to the closest state at or before the target: the current model, a checkpoint, or the end.
void Timeline::start_near(Position position) {
  if (checkpoints_.empty()) checkpoint_if_due();
  const bool is_forward = !is_before(position, this->position());
  if (!is_forward && at_end()) end_model_ = std::move(model_);
  if (end_model_ && !is_before(position, end())) {
    model_ = std::move(end_model_);
    applied_count_ = commands_.size();
    return;
  }
  const Checkpoint& nearest = checkpoint_before(position);
  if (is_forward && !is_before(this->position(), nearest.position())) return;
  model_ = nearest.model->copy();
  applied_count_ = nearest.applied;
}

void Timeline::move_to(Position position) {
  while (!move_toward(position)) {
  }
}

// Ends the run at the current position, and keeps the longer version as the other run.
void Timeline::fork() {
  if (at_end()) return;
  other_run_ = std::make_unique<Timeline>(copy_with(std::move(end_model_), commands_.size()));
  discard_future();
}

void Timeline::discard_future() {
  end_model_.reset();
  commands_.resize(applied_count_);
  unmade_ = unmade_until(position());
  end_ = now();
  while (!checkpoints_.empty() && is_before(position(), checkpoints_.back().position()))
    checkpoints_.pop_back();
  if (bookmark_.model && is_before(position(), bookmark_.position())) bookmark_ = {};
}

void Timeline::checkpoint_if_due() {
  if (checkpoints_.empty()) {
    checkpoint_interval_ = initial_checkpoint_interval;
    commands_per_checkpoint_ = initial_commands_per_checkpoint;
  } else if (applied_count_ < checkpoints_.back().applied + commands_per_checkpoint_ &&
             now() < checkpoints_.back().model->now() + checkpoint_interval_) {
    return;
  }
  add_checkpoint();
}

void Timeline::add_checkpoint() {
  if (checkpoints_.size() >= max_checkpoints(*model_)) {
    std::vector<Checkpoint> kept;
    for (std::size_t i = 0; i < checkpoints_.size(); i += 2) {
      kept.push_back(std::move(checkpoints_[i]));
    }
    checkpoints_ = std::move(kept);
    checkpoint_interval_ *= 2;
    commands_per_checkpoint_ *= 2;
  }
  checkpoints_.push_back({applied_count_, model_->copy()});
}

// Discards everything before the second checkpoint.
void Timeline::truncate() {
  if (checkpoints_.size() < 2) return;
  checkpoints_.erase(checkpoints_.begin());
  const std::size_t dropped_count = checkpoints_.front().applied;
  commands_.erase(commands_.begin(),
                  commands_.begin() + static_cast<std::ptrdiff_t>(dropped_count));
  applied_count_ -= dropped_count;
  for (Checkpoint& checkpoint : checkpoints_) checkpoint.applied -= dropped_count;
  beginning_ = checkpoints_.front().model->now();
  truncated_ = true;
  bookmark_ = {};
  unmade_.clear();
  other_run_.reset();
}

}  // namespace microsims
