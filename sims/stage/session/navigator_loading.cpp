// The part of a navigator that finds the place where a URL opens, and returns there on a reset.

#include <utility>

#include "stage/session/navigator.hpp"

namespace microsims {

void Navigator::open_page(PageSettings settings, const InitialSettings& first_run) {
  tasks_.leave(false);
  run_.use_page_settings(std::move(settings));
  run_.start(first_run);
}

void Navigator::pin_story(bool is_shown) {
  is_story_pinned_ = true;
  hide_story(!is_shown);
  run_.count_change();
}

void Navigator::follow_offered_controls() {
  if (!is_story_pinned_) hide_story(!page_.offers_everything());
}

void Navigator::hide_story(bool is_hidden) {
  if (is_hidden && is_visiting()) show_simulation();
  if (is_hidden && tasks_.is_in_task()) leave_story(true);
  tasks_.set_hidden(is_hidden);
}

std::optional<Error> Navigator::load_task(std::string_view id) {
  const std::size_t index = task_index(id);
  if (index >= task_ids().size()) return open_task(id);
  loaded_task_ = index;
  page_.stow_panel();
  tasks_.leave(false);
  tasks_.set_index(index);
  const bool has_unmade_moves = !run_.timeline().unmade_until(run_.timeline().end()).empty();
  if (has_unmade_moves || !run_.is_empty() || (has_own_state && has_own_state())) {
    if (!linked_attempt_ || !linked_attempt_->has_followed(index))
      linked_attempt_ = attempt_at(index, 0ms);
    if (linked_attempt_) linked_attempt_->show_in(tasks_);
  }
  if (!tasks_.is_in_task() && run_.is_empty()) begin_task(index, (*tasks_.story())[index].start);
  run_.count_change();
  return std::nullopt;
}

// Null if the run's settings aren't the task's. In a sim that starts each run afresh, any will do.
std::unique_ptr<LinkedAttempt> Navigator::attempt_at(std::size_t index, Milliseconds shown_at) {
  const Sim& sim = run_.sim();
  if (!sim.starts_runs_afresh && !can_start(sim, run_.initial(), sim.tasks()[index]))
    return nullptr;
  auto initial_model = sim.make_model(run_.initial().seed);
  run_.initial().apply_to(*initial_model);
  return std::make_unique<LinkedAttempt>(sim, index, std::move(initial_model), run_.timeline(),
                                         run_.playback(), shown_at);
}

void Navigator::begin_link(std::string_view task, Milliseconds shown_at) {
  is_playing_link_ = true;
  leave_story(false);
  const std::size_t index = task_index(task);
  const bool is_judged = index < saved_tasks_.size() && !run_.sim().starts_runs_afresh;
  linked_attempt_ = is_judged ? attempt_at(index, shown_at) : nullptr;
}

void Navigator::return_to_loaded_state() {
  if (is_visiting()) show_simulation();
  const bool was_in_story = !simulation_.is_on_screen();
  // Behind the recap is the Simulation view's run, which resetting the story must not touch.
  if (was_in_story && !tasks_.is_in_task()) set_run_aside();
  if (on_reset) on_reset();
  tasks_.leave(false);
  run_.start(run_.settings().authors());
  simulation_.exchange_history({});
  run_.reset_playback();
  if (!was_in_story) return;
  for (auto& saved : saved_tasks_) saved.reset();
  (void)load_task(task_ids()[loaded_task_]);
}

bool Navigator::has_changes_to_reset() const {
  if (!run_.is_empty() || run_.playback().speed() != 1) return true;
  if (simulation_.is_on_screen()) return run_.initial() != run_.settings().authors();
  return tasks_.index() != loaded_task_;
}

}  // namespace microsims
