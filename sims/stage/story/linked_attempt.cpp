#include "stage/story/linked_attempt.hpp"

#include <algorithm>
#include <utility>

namespace microsims {

LinkedAttempt::LinkedAttempt(const Sim& sim, std::size_t index, std::unique_ptr<Model> initial,
                             Timeline& run, Playback& playback, Milliseconds shown_at)
    : initial_(std::move(initial)),
      run_(run),
      shown_at_(shown_at),
      author_(&sim.tasks(), sim.narrator(), run, playback, record_) {
  author_.set_index(index);
}

void LinkedAttempt::before_move(const Command& command) {
  if (run_.now() > shown_at_) return;
  seen_.push_back({run_.now(), command});
  if (author_.task().attack || author_.is_only_watched() || author_.has_played_on()) return;
  if (is_judged_) {
    author_.check();
  } else {
    const Timeline* start = find_start();
    is_judged_ = start && run_.position().applied > start->position().applied;
    if (!is_judged_) return;
    author_.restore(
        author_.index(),
        {.start = TaskPlayer::marked_position(*start), .is_answered = true, .is_own = false});
  }
  author_.before_command(command);
}

bool LinkedAttempt::has_followed(std::size_t index) const {
  return index == author_.index() && !seen_.empty() && are_same_moves(seen_, run_.past());
}

void LinkedAttempt::show_in(TaskPlayer& player) {
  const Timeline* start = find_start();
  if (!start || run_.now() < std::max(start->now(), own_start_->now())) return;
  player.join(author_.index(), *start);
  if (is_judged_ && player.is_in_task()) player.restore(author_.index(), author_.state());
}

Timeline LinkedAttempt::run_of(std::string_view script) const {
  Timeline run{initial_->copy()};
  TaskScript{script, run.model()}.play(run);
  return run;
}

bool LinkedAttempt::begins_with(const Timeline& start) const {
  const std::size_t count = start.commands().size();
  return run_.past().size() >= count && are_same_moves(start.commands(), run_.past().first(count));
}

// Null unless the run's first moves are those of the task's start.
const Timeline* LinkedAttempt::find_start() {
  const tasks::Task& task = author_.task();
  if (!own_start_) own_start_ = run_of(task.start);
  if (begins_with(*own_start_)) return &*own_start_;
  if (!task.carry || run_.past().size() < own_start_->commands().size()) return nullptr;
  if (!carried_start_) {
    // The start may have been carried over, in which case it carries over to itself.
    const std::string carried = task.carry(run_.copy_until(own_start_->position()).model());
    carried_start_ = run_of(carried.empty() ? task.start : carried);
  }
  return begins_with(*carried_start_) ? &*carried_start_ : nullptr;
}

}  // namespace microsims
