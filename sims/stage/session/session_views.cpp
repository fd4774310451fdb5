// The part of a session that switches between its two views. The timeline holds a
// task's run while that task is on screen, and the Simulation view's run at all other times.

#include <utility>

#include "stage/session/session.hpp"

namespace microsims {

bool Session::is_in_simulation() const {
  return !tasks_.story() || tasks_.screen() == TaskPlayer::Screen::free;
}

void Session::show_simulation() {
  if (is_in_simulation()) return;
  if (tasks_.is_in_task()) bring_back_simulation();
  tasks_.leave(false);
  page_.restore_panel();
  ++counters_.changes;
}

void Session::show_story() {
  if (!is_in_simulation() || task_ids().empty()) return;
  page_.stow_panel();
  ++counters_.changes;
  const std::size_t index = tasks_.index();
  if (index == tasks_.story()->size()) return show_recap();
  if (tasks_.resume()) return add_opening_settings();
  switch_to_task(index, (*tasks_.story())[index].start,
                 saved_runs_.find(SavedRuns::task(index)) != nullptr);
}

void Session::show_recap() {
  if (!tasks_.story()) return;
  if (tasks_.is_in_task()) bring_back_simulation();
  page_.stow_panel();
  tasks_.finish();
  ++counters_.changes;
}

void Session::play_freely() {
  drop_opening_settings();
  tasks_.leave(tasks_.has_moves());
  ++counters_.changes;
}

// This leaves the timeline without a model, so the caller must start or bring back another run.
void Session::set_run_aside() {
  if (editor_) editor_->stop();
  auto saved =
      std::make_unique<SavedRun>(SavedRun{initial(), Timeline{nullptr}, playback_.clock(),
                                          tasks_.state(), std::exchange(replaced_runs_, {})});
  timeline_.exchange(saved->timeline);
  saved_runs_.put(tasks_.is_in_task() ? SavedRuns::task(tasks_.index()) : SavedRuns::simulation,
                  std::move(saved));
}

void Session::bring_back_run(SavedRun& saved) {
  settings_.use(std::move(saved.settings));
  timeline_.exchange(saved.timeline);
  playback_.restore(std::move(saved.clock));
  replaced_runs_ = std::move(saved.replaced);
  rebuild_control_list();
  count_jump();
}

void Session::bring_back_simulation() {
  set_run_aside();
  tasks_.leave(false);
  if (saved_runs_.find(SavedRuns::simulation))
    return bring_back_run(*saved_runs_.take(SavedRuns::simulation));
  start_run({settings_.for_simulation()});
  reset_playback();
}

// A finished task starts over when it is opened again, because the record keeps what it achieved.
bool Session::has_unfinished_attempt(std::size_t index) const {
  const auto is_unfinished = [](const TaskPlayer::State& attempt, const Timeline& run) {
    return attempt.status.kind != tasks::Status::Kind::won &&
           (attempt.is_answered || run.position().applied > attempt.start.applied);
  };
  if (tasks_.is_in_task() && tasks_.index() == index)
    return is_unfinished(tasks_.state(), timeline_);
  const SavedRun* saved = saved_runs_.find(SavedRuns::task(index));
  return saved && is_unfinished(saved->attempt, saved->timeline);
}

// If it `continues`, the task must have an attempt to return to. Otherwise it begins with `start`.
void Session::switch_to_task(std::size_t index, std::string_view start, bool continues) {
  const bool was_in_task = tasks_.is_in_task();
  page_.stow_panel();
  set_run_aside();
  if (continues) {
    const auto saved = saved_runs_.take(SavedRuns::task(index));
    bring_back_run(*saved);
    return tasks_.restore(index, std::move(saved->attempt));
  }
  saved_runs_.put(SavedRuns::task(index), nullptr);
  // The story has no speed control, so it doesn't take over the Simulation view's speed.
  if (!was_in_task) {
    start_run({initial()});
    reset_playback();
  }
  begin_task(index, start);
}

}  // namespace microsims
