#include "stage/session/navigator.hpp"

#include <utility>

#include "stage/texts.hpp"

namespace microsims {

void Navigator::show_simulation() {
  if (simulation_.is_on_screen()) return;
  if (tasks_.is_in_task()) bring_back_simulation();
  tasks_.leave(false);
  page_.restore_panel();
  run_.count_change();
}

void Navigator::show_story() {
  if (!simulation_.is_on_screen() || task_ids().empty()) return;
  end_visit();
  page_.stow_panel();
  run_.count_change();
  const std::size_t index = tasks_.index();
  if (index == tasks_.story()->size()) return show_recap();
  if (tasks_.resume()) return;
  switch_to_task(index, (*tasks_.story())[index].start, saved_tasks_[index] != nullptr);
}

void Navigator::show_recap() {
  if (!tasks_.story()) return;
  if (tasks_.is_in_task()) bring_back_simulation();
  page_.stow_panel();
  tasks_.finish();
  run_.count_change();
}

void Navigator::play_freely() {
  leave_story(tasks_.has_moves());
  run_.count_change();
}

void Navigator::leave_story(bool can_return) {
  // An untouched first step has no run to take along, and its settings must not replace the author's.
  const bool is_untouched = tasks_.is_in_task() && tasks_.index() == 0 && run_.is_empty() &&
                            !run_.sim().starts_runs_afresh;
  const bool needs_authors = is_untouched && run_.initial() != run_.settings().authors();
  tasks_.leave(can_return && !needs_authors && !story_place_);
  end_visit();
  if (needs_authors) run_.start(run_.settings().authors());
}

std::vector<std::string_view> Navigator::task_ids() const {
  std::vector<std::string_view> ids;
  if (const tasks::Story* story = tasks_.story()) {
    for (std::size_t i = 0; i < story->size(); ++i) ids.emplace_back((*story)[i].texts.id);
  }
  return ids;
}

std::string Navigator::current_task() const {
  return tasks_.is_in_task() ? tasks_.task().texts.id : "";
}

std::size_t Navigator::task_index(std::string_view id) const {
  return run_.sim().tasks ? run_.sim().tasks().index_of(id) : 0;
}

std::optional<Error> Navigator::open_task(std::string_view id) {
  const std::vector<std::string_view> ids = task_ids();
  const std::size_t index = task_index(id);
  if (index >= ids.size()) {
    show_simulation();
    std::string names;
    for (const std::string_view each : ids) append(names, {names.empty() ? "" : ", ", each});
    return Error{Error::Kind::range,
                 fill(stage_texts::no_such_task, {{"id", in_quotes(id)}, {"names", names}})};
  }
  switch_to_task(index, (*tasks_.story())[index].start, false);
  run_.count_change();
  return std::nullopt;
}

std::optional<Error> Navigator::go_to_task(std::string_view id) {
  const std::size_t index = task_index(id);
  if (!tasks_.story() || index == tasks_.story()->size()) return open_task(id);
  // A script may have taken the attempt to the Simulation view.
  if (index == tasks_.index()) (void)tasks_.resume();
  switch_to_task(index, (*tasks_.story())[index].start, has_unfinished_attempt(index));
  return std::nullopt;
}

void Navigator::visit_task(std::string_view id) {
  const std::size_t place = story_place_.value_or(tasks_.index());
  tasks_.leave(
      false);  // or an attempt that a script has taken to the figure would resume in its run
  if (!go_to_task(id)) story_place_ = place;
}

void Navigator::end_visit() {
  if (story_place_) tasks_.set_index(*story_place_);
  story_place_.reset();
}

void Navigator::advance_story(std::optional<std::size_t> answer) {
  run_.count_change();
  if (!tasks_.story()) return;
  const tasks::Story& story = *tasks_.story();
  const std::size_t index = tasks_.index();
  switch (tasks_.screen()) {
    case TaskPlayer::Screen::question:
      run_.work().stop();
      return tasks_.give_answer(answer);
    case TaskPlayer::Screen::task:
      return act_in_task(tasks_.has_more_hints() ? &TaskPlayer::open_hint
                                                 : &TaskPlayer::show_solution);
    case TaskPlayer::Screen::playing:
      return run_.playback().resume();
    case TaskPlayer::Screen::result: {
      if (index + 1 == story.size()) return show_recap();
      const tasks::Task& next = story[index + 1];
      const std::string carried = next.carry ? next.carry(run_.model()) : "";
      return switch_to_task(index + 1, carried.empty() ? next.start : carried,
                            has_unfinished_attempt(index + 1));
    }
    case TaskPlayer::Screen::free:
      return show_story();
    case TaskPlayer::Screen::finished:
      return;
  }
}

void Navigator::act_in_task(void (TaskPlayer::*action)()) {
  run_.count_change();
  if (!tasks_.is_in_task()) return;
  if (action != &TaskPlayer::open_hint) run_.work().stop();
  if (action == &TaskPlayer::undo && tasks_.can_undo()) {
    run_.prepare_jump(tasks_.position_after_undo(), [this] {
      if (tasks_.is_in_task()) tasks_.undo();
    });
  } else if (action == &TaskPlayer::restart && run_.sim().starts_runs_afresh) {
    // The task's own start is no longer there to rewind to.
    if (on_leaving_run) on_leaving_run();
    begin_task(tasks_.index(), tasks_.task().start);
  } else {
    (tasks_.*action)();
  }
}

std::string Navigator::progress() const {
  if (!tasks_.story()) return record_.text({});
  if (!is_visiting()) return record_.text(tasks_.place());
  const std::vector<std::string_view> ids = task_ids();
  const std::size_t place = story_place_.value_or(0);
  return record_.text({std::string{place < ids.size() ? ids[place] : "end"}, true});
}

bool Navigator::restore_progress(std::string_view text, bool moves) {
  const auto place = record_.merge(text);
  run_.count_change();
  if (!place || !moves || place->id.empty() || task_ids().empty()) return place.has_value();
  const bool has_run = !run_.is_empty();
  const std::size_t index = task_index(place->id);
  const bool is_end = place->id == "end", is_known = index < task_ids().size();
  if (place->is_free) {
    show_simulation();
    tasks_.leave(false);
    if (is_known || is_end) tasks_.set_index(index);
  } else if (is_end) {
    show_recap();
  } else if (place->id == current_task() && has_run) {
    // The run came along with the progress, as it does when the language changes.
    tasks_.set_own(place->is_own);
  } else if (is_known && place->id != current_task()) {
    (void)open_task(place->id);
  }
  return true;
}

void Navigator::announce_move(const Command& command) {
  if (is_playing_link_ && linked_attempt_) linked_attempt_->before_move(command);
}

// A finished task starts over when it is opened again, because the record keeps what it achieved.
bool Navigator::has_unfinished_attempt(std::size_t index) const {
  const auto is_unfinished = [](const TaskPlayer::State& attempt, const Timeline& run) {
    return attempt.status.kind != tasks::Status::Kind::won &&
           (attempt.is_answered || run.position().applied > attempt.start.applied);
  };
  if (tasks_.is_in_task() && tasks_.index() == index)
    return is_unfinished(tasks_.state(), run_.timeline());
  const SavedRun* saved = saved_tasks_[index].get();
  return saved && is_unfinished(saved->attempt, saved->timeline);
}

// If it `continues`, the task must have an attempt to return to. Otherwise it begins with `start`.
void Navigator::switch_to_task(std::size_t index, std::string_view start, bool continues) {
  const bool was_in_task = tasks_.is_in_task();
  story_place_.reset();
  page_.stow_panel();
  set_run_aside();
  const auto saved = std::move(saved_tasks_[index]);
  if (continues) {
    bring_back_run(*saved);
    return tasks_.restore(index, std::move(saved->attempt));
  }
  // The story has no speed control, so it doesn't take over the Simulation view's speed.
  if (!was_in_task) {
    run_.start(run_.settings().authors());
    run_.reset_playback();
  }
  begin_task(index, start);
}

// Gives the task a run of its own.
void Navigator::begin_task(std::size_t index, std::string_view start) {
  run_.start(run_.settings().for_task((*tasks_.story())[index]));
  run_.playback().continue_story();
  tasks_.begin(index, start);
}

// This leaves the timeline without a model, so the caller must start or bring back another run.
void Navigator::set_run_aside() {
  if (on_leaving_run) on_leaving_run();
  auto& saved = tasks_.is_in_task() ? saved_tasks_[tasks_.index()] : saved_simulation_;
  saved = std::make_unique<SavedRun>(SavedRun{{},
                                              Timeline{nullptr},
                                              run_.playback().clock(),
                                              tasks_.state(),
                                              simulation_.exchange_history({})});
  run_.exchange(saved->settings, saved->timeline);
}

void Navigator::bring_back_run(SavedRun& saved) {
  run_.exchange(saved.settings, saved.timeline);
  run_.playback().restore(std::move(saved.clock));
  simulation_.exchange_history(std::move(saved.replaced));
  run_.after_jump();
}

void Navigator::bring_back_simulation() {
  set_run_aside();
  tasks_.leave(false);
  end_visit();
  if (const auto saved = std::move(saved_simulation_)) return bring_back_run(*saved);
  run_.start(run_.settings().authors());
  run_.reset_playback();
}

}  // namespace microsims
