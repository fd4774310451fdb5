#include "stage/session/navigator.hpp"

#include <utility>

#include "stage/story/goal_card.hpp"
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
  page_.stow_panel();
  run_.count_change();
  const std::size_t index = tasks_.index();
  if (index == tasks_.story()->size()) return show_recap();
  if (tasks_.resume()) return add_opening_settings();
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
  drop_opening_settings();
  tasks_.leave(tasks_.has_moves());
  run_.count_change();
}

void Navigator::leave_story(bool can_return) {
  drop_opening_settings();
  tasks_.leave(can_return);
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
  std::size_t index = 0;
  while (index < saved_tasks_.size() && run_.sim().tasks()[index].texts.id != id) ++index;
  return index;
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

void Navigator::advance_story(std::optional<std::size_t> answer) {
  run_.count_change();
  if (!tasks_.story()) return;
  const tasks::Story& story = *tasks_.story();
  const std::size_t index = tasks_.index();
  switch (tasks_.screen()) {
    case TaskPlayer::Screen::question:
      return tasks_.give_answer(answer);
    case TaskPlayer::Screen::task:
      return tasks_.has_more_hints() ? tasks_.open_hint() : tasks_.show_solution();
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
  // An edit replaces the run, so the step's own start is no longer there to rewind to.
  if (run_.editor() && tasks_.is_in_task() && action == &TaskPlayer::restart) {
    run_.editor()->stop();
    begin_task(tasks_.index(), tasks_.task().start);
  } else if (tasks_.is_in_task()) {
    (tasks_.*action)();
  }
  run_.count_change();
}

std::string Navigator::progress() const {
  return record_.text(tasks_.story() ? tasks_.place() : StoryRecord::Place{});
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
    // The run came along in the same URL, as it does when the language changes.
    tasks_.set_own(place->is_own);
  } else if (is_known && place->id != current_task()) {
    (void)open_task(place->id);
  }
  return true;
}

void Navigator::announce_move(const Command& command) {
  if (is_playing_link_ && linked_attempt_) linked_attempt_->before_move(command);
}

void Navigator::note_move() {
  has_own_move_ = !is_playing_link_;
  check_goal();
}

void Navigator::check_goal() {
  if (is_playing_link_) return;
  tasks_.check();
  if (!has_own_move_ || !simulation_.is_on_screen() || !run_.sim().goals) return;
  const bool is_new_tick = tick_met_goal(run_.sim(), run_.model(), record_);
  is_tick_fresh_ = is_new_tick ? run_.model().goal_number() == 0 : !verdict_of_free_play().empty();
}

std::string Navigator::verdict_of_free_play() const {
  if (!is_tick_fresh_ || run_.model().goal_number() > 0) return {};
  const tasks::Status status = goal_status(run_.sim(), run_.model());
  return status.kind == tasks::Status::Kind::won ? status.sentence : std::string{};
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
  page_.stow_panel();
  set_run_aside();
  const auto saved = std::move(saved_tasks_[index]);
  if (continues) {
    bring_back_run(*saved);
    return tasks_.restore(index, std::move(saved->attempt));
  }
  // The story has no speed control, so it doesn't take over the Simulation view's speed.
  if (!was_in_task) {
    run_.start({run_.initial()});
    run_.reset_playback();
  }
  begin_task(index, start);
}

// Gives the task a run of its own. Session::reset() returns to the settings of the URL.
void Navigator::begin_task(std::size_t index, std::string_view start) {
  const tasks::Task& task = (*tasks_.story())[index];
  run_.start({run_.settings().for_task(task.settings, task.seed)});
  run_.playback().continue_story();
  tasks_.begin(index, start);
}

// This leaves the timeline without a model, so the caller must start or bring back another run.
void Navigator::set_run_aside() {
  if (run_.editor()) run_.editor()->stop();
  auto& saved = tasks_.is_in_task() ? saved_tasks_[tasks_.index()] : saved_simulation_;
  saved = std::make_unique<SavedRun>(SavedRun{run_.initial(), Timeline{nullptr},
                                              run_.playback().clock(), tasks_.state(),
                                              simulation_.exchange_history({})});
  run_.timeline().exchange(saved->timeline);
}

void Navigator::bring_back_run(SavedRun& saved) {
  run_.settings().use(std::move(saved.settings));
  run_.timeline().exchange(saved.timeline);
  run_.playback().restore(std::move(saved.clock));
  simulation_.exchange_history(std::move(saved.replaced));
  run_.after_jump();
}

void Navigator::bring_back_simulation() {
  set_run_aside();
  tasks_.leave(false);
  if (const auto saved = std::move(saved_simulation_)) return bring_back_run(*saved);
  run_.start({run_.settings().for_simulation()});
  run_.reset_playback();
}

}  // namespace microsims
