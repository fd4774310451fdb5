// The part of a navigator that finds the place where a URL opens, and returns there on a reset.

#include <algorithm>
#include <utility>

#include "stage/session/navigator.hpp"
#include "stage/session/session.hpp"

namespace microsims {

void Navigator::pin_story(bool is_shown) {
  is_story_pinned_ = true;
  hide_story(!is_shown);
  run_.count_change();
}

void Navigator::follow_offered_controls() {
  if (!is_story_pinned_) hide_story(!page_.offers_everything());
}

void Navigator::hide_story(bool is_hidden) {
  drop_opening_settings();
  tasks_.set_hidden(is_hidden);
  add_opening_settings();
}

std::optional<Error> Navigator::load_task(std::string_view id) {
  const std::size_t index = task_index(id);
  if (index >= task_ids().size()) return open_task(id);
  loaded_task_ = id;
  page_.stow_panel();
  drop_opening_settings();
  join_task(index);
  add_opening_settings();
  run_.settings().set_are_of_task(tasks_.is_in_task() &&
                                  (index > 0 || !tasks_.task().settings.empty()));
  run_.count_change();
  return std::nullopt;
}

// Null if the run's settings aren't the task's.
std::unique_ptr<LinkedAttempt> Navigator::attempt_at(std::size_t index, Milliseconds shown_at) {
  const tasks::Task& task = run_.sim().tasks()[index];
  auto initial_model = run_.sim().make_model(run_.initial().seed);
  std::string given;
  (void)run_.initial().apply_to(*initial_model, &given);
  const auto has_task_settings = [&] {
    const InitialSettings settings = run_.settings().for_task(task.settings, task.seed);
    std::string wanted;
    (void)settings.apply_to(*run_.sim().make_model(settings.seed), &wanted);
    return given == wanted && settings.seed == run_.initial().seed;
  };
  // The first step starts from whatever the page has loaded. So does a step in which the learner edits
  // a program, because each edit and each search gives it other settings.
  const bool is_edited =
      run_.editor() && (!run_.is_empty() || !has_default_settings(*initial_model, "") ||
                        !run_.editor()->query(run_.model()).empty());
  if (index > 0 && !is_edited && !has_task_settings()) return nullptr;
  return std::make_unique<LinkedAttempt>(run_.sim(), index, std::move(initial_model),
                                         run_.timeline(), run_.playback(), shown_at);
}

void Navigator::join_task(std::size_t index) {
  const tasks::Task& task = (*tasks_.story())[index];
  if (!linked_attempt_ || !linked_attempt_->has_followed(index))
    linked_attempt_ = attempt_at(index, 0ms);
  tasks_.leave(false);
  tasks_.set_index(index);
  if (linked_attempt_) linked_attempt_->show_in(tasks_);
  if (tasks_.is_in_task() || !run_.is_empty()) return;
  // The URL has no run. Start the task, and make the URL's settings its first moves.
  const auto values = run_.initial().values;
  begin_task(index, task.start);
  for (const auto& [id, text] : values) {
    const Control* control = run_.model().controls().find(id);
    if (!control || control->value() == run_.model().controls().value_of(id, text)) continue;
    // A puzzle keeps its own numbers, or it would be lost before the learner's first move.
    if (tasks_.story()->is_puzzle(index) && tasks_.locks(id)) continue;
    tasks_.set_own(false);
    (void)session_.set_text(id, text);
  }
}

bool Navigator::has_default_settings(const Model& initial_model, std::string_view unrelated) const {
  if (run_.initial().values.empty()) return true;
  const auto default_model = run_.sim().make_model(run_.initial().seed);
  for (const Control& control : default_model->controls().all()) {
    if (control.kind == ControlKind::button || is_listed(control.id, unrelated)) continue;
    if (initial_model.controls().find(control.id)->value() != control.value()) return false;
  }
  return true;
}

// Whether the first step is on screen, has settings or a seed of its own, and has no run yet.
bool Navigator::is_at_opening_with_settings() const {
  return tasks_.is_in_task() && tasks_.index() == 0 &&
         (!tasks_.task().settings.empty() || run_.settings().has_story_seed()) && run_.is_empty();
}

void Navigator::add_opening_settings() {
  if (!is_at_opening_with_settings()) return;
  InitialSettings settings = run_.settings().loaded();
  settings.seed = run_.settings().story_seed();
  // A value in the URL wins over the step's, so that a link opens with the settings that it lists.
  InitialSettings own;
  own.add(tasks_.task().settings);
  for (auto& value : own.values) {
    const auto has_id = [&](const auto& given) { return given.first == value.first; };
    if (std::none_of(settings.values.begin(), settings.values.end(), has_id))
      settings.values.push_back(std::move(value));
  }
  run_.start({std::move(settings)});
}

void Navigator::drop_opening_settings() {
  if (!is_at_opening_with_settings()) return;
  run_.start({run_.settings().loaded()});
}

void Navigator::leave_story_if_customized() {
  const Sim& sim = run_.sim();
  if (!sim.tasks) return;
  if (page_.panel() != Panel::none ||
      !has_default_settings(run_.model(), sim.tasks().unrelated_controls))
    tasks_.leave(false);
}

void Navigator::begin_link(std::string_view task, Milliseconds shown_at) {
  is_playing_link_ = true;
  leave_story(false);
  const std::size_t index = task_index(task);
  // A program is judged by its last run, rather than move by move.
  const bool is_judged = index < saved_tasks_.size() && !run_.editor();
  linked_attempt_ = is_judged ? attempt_at(index, shown_at) : nullptr;
}

void Navigator::end_link() {
  is_playing_link_ = false;
  check_goal();
}

void Navigator::return_to_loaded_state() {
  // Behind the recap is the Simulation view's run, which resetting the story must not touch.
  if (tasks_.story() && tasks_.screen() == TaskPlayer::Screen::finished) set_run_aside();
  if (run_.editor()) run_.editor()->reset();
  run_.start({settings_after_reset()});
  simulation_.exchange_history({});
  run_.reset_playback();
  reset_story();
  add_opening_settings();
}

bool Navigator::has_changes_to_reset() const {
  return !run_.is_empty() || run_.playback().speed() != 1 ||
         (run_.settings().may_differ() && run_.initial() != settings_after_reset());
}

InitialSettings Navigator::settings_after_reset() const {
  return simulation_.is_on_screen() ? run_.settings().for_simulation() : run_.settings().loaded();
}

// Returns to the task with which the page loaded. The Simulation view stays open, and the record stays too.
void Navigator::reset_story() {
  const bool was_in_story = tasks_.story() && !simulation_.is_on_screen();
  tasks_.leave(false);
  if (!was_in_story) return;
  for (auto& saved : saved_tasks_) saved.reset();
  if (!loaded_task_.empty()) {
    (void)load_task(std::string{loaded_task_});
  } else if (has_default_settings(run_.model(), run_.sim().tasks().unrelated_controls)) {
    tasks_.begin(0, "");
  }
}

}  // namespace microsims
