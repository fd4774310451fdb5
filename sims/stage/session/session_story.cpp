// The part of a session that concerns its story: which run each task gets, and the learner's progress.

#include <algorithm>

#include "stage/session/session.hpp"
#include "stage/texts.hpp"

namespace microsims {

std::vector<std::string_view> Session::task_ids() const {
  std::vector<std::string_view> ids;
  if (const tasks::Story* story = tasks_.story()) {
    for (std::size_t i = 0; i < story->size(); ++i) ids.emplace_back((*story)[i].texts.id);
  }
  return ids;
}

std::string Session::current_task() const {
  return tasks_.is_in_task() ? tasks_.task().texts.id : "";
}

// The number of tasks, if none has this id.
std::size_t Session::task_index(std::string_view id) const {
  const std::vector<std::string_view> ids = task_ids();
  return static_cast<std::size_t>(std::find(ids.begin(), ids.end(), id) - ids.begin());
}

std::optional<Error> Session::open_task(std::string_view id) {
  const std::vector<std::string_view> ids = task_ids();
  const std::size_t index = task_index(id);
  if (index == ids.size()) {
    show_simulation();
    std::string names;
    for (const std::string_view each : ids) append(names, {names.empty() ? "" : ", ", each});
    return Error{Error::Kind::range,
                 fill(stage_texts::no_such_task, {{"id", in_quotes(id)}, {"names", names}})};
  }
  switch_to_task(index, (*tasks_.story())[index].start, false);
  ++counters_.changes;
  return std::nullopt;
}

std::optional<Error> Session::go_to_task(std::string_view id) {
  const std::size_t index = task_index(id);
  if (!tasks_.story() || index == tasks_.story()->size()) return open_task(id);
  // A script may have taken the attempt to the Simulation view.
  if (index == tasks_.index()) (void)tasks_.resume();
  switch_to_task(index, (*tasks_.story())[index].start, has_unfinished_attempt(index));
  return std::nullopt;
}

std::optional<Error> Session::load_task(std::string_view id) {
  const std::size_t index = task_index(id);
  if (index == task_ids().size()) return open_task(id);
  loaded_task_ = id;
  page_.stow_panel();
  drop_opening_settings();
  join_task(index);
  add_opening_settings();
  settings_.set_are_of_task(tasks_.is_in_task() && (index > 0 || !tasks_.task().settings.empty()));
  ++counters_.changes;
  return std::nullopt;
}

void Session::join_task(std::size_t index) {
  const tasks::Task& task = (*tasks_.story())[index];
  const auto initial_model = sim_->make_model(initial().seed);
  std::string given;
  (void)initial().apply_to(*initial_model, &given);
  const auto was_given = [&](std::string_view task_settings) {
    const InitialSettings settings = settings_.for_task(task_settings, task.seed);
    std::string wanted;
    (void)settings.apply_to(*sim_->make_model(settings.seed), &wanted);
    return given == wanted && settings.seed == initial().seed;
  };
  const bool has_run = timeline_.end() != Timeline::Position{};
  // The first step starts from whatever the page has loaded. So does a step in which the learner edits
  // a program, because each edit and each search gives it other settings.
  const bool is_edited = editor_ && (has_run || !has_default_settings(*initial_model, "") ||
                                     !editor_->query(model()).empty());
  if (index == 0 || is_edited || was_given(task.settings) ||
      (has_run && task.former_settings && was_given(*task.former_settings))) {
    tasks_.join(index, *initial_model);
    if (!editor_) tasks_.find_first_verdict(*initial_model);
  } else {
    tasks_.leave(false);
    tasks_.set_index(index);
  }
  if (tasks_.is_in_task() || has_run) return;
  // The URL has no run. Start the task, and make the URL's settings its first moves.
  const auto values = initial().values;
  begin_task(index, task.start);
  for (const auto& [id, text] : values) {
    const Control* control = model().controls().find(id);
    if (!control || control->value() == model().controls().value_of(id, text)) continue;
    tasks_.set_own(false);
    (void)set_text(id, text);
  }
}

void Session::advance_story(std::optional<std::size_t> answer) {
  ++counters_.changes;
  if (!tasks_.story()) return;
  const tasks::Story& story = *tasks_.story();
  const std::size_t index = tasks_.index();
  switch (tasks_.screen()) {
    case TaskPlayer::Screen::question:
      return tasks_.give_answer(answer);
    case TaskPlayer::Screen::task:
      return tasks_.has_more_hints() ? tasks_.open_hint() : tasks_.show_solution();
    case TaskPlayer::Screen::playing:
      return playback_.resume();
    case TaskPlayer::Screen::result: {
      if (index + 1 == story.size()) return show_recap();
      const tasks::Task& next = story[index + 1];
      const std::string carried = next.carry ? next.carry(model()) : "";
      return switch_to_task(index + 1, carried.empty() ? next.start : carried,
                            has_unfinished_attempt(index + 1));
    }
    case TaskPlayer::Screen::free:
      return show_story();
    case TaskPlayer::Screen::finished:
      return;
  }
}

void Session::act_in_task(void (TaskPlayer::*action)()) {
  // An edit replaces the run, so the step's own start is no longer there to rewind to.
  if (editor_ && tasks_.is_in_task() && action == &TaskPlayer::restart) {
    editor_->stop();
    begin_task(tasks_.index(), tasks_.task().start);
  } else if (tasks_.is_in_task()) {
    (tasks_.*action)();
  }
  ++counters_.changes;
}

std::string Session::progress() const {
  return record_.text(tasks_.story() ? tasks_.place() : StoryRecord::Place{});
}

bool Session::restore_progress(std::string_view text, bool moves) {
  const auto place = record_.merge(text);
  ++counters_.changes;
  if (!place || !moves || place->id.empty() || task_ids().empty()) return place.has_value();
  const bool has_run = timeline_.end() != Timeline::Position{};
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

bool Session::has_default_settings(const Model& initial_model, std::string_view unrelated) const {
  if (initial().values.empty() && initial().defaults == sim_->defaults) return true;
  const auto default_model = sim_->make_model(initial().seed);
  (void)InitialSettings{initial().seed, sim_->defaults}.apply_to(*default_model);
  for (const Control& control : default_model->controls().all()) {
    if (control.kind == ControlKind::button || is_listed(control.id, unrelated)) continue;
    if (initial_model.controls().find(control.id)->value() != control.value()) return false;
  }
  return true;
}

// Whether the first step is on screen, has settings or a seed of its own, and has no run yet.
bool Session::is_at_opening_with_settings() const {
  return tasks_.is_in_task() && tasks_.index() == 0 &&
         (!tasks_.task().settings.empty() || settings_.has_story_seed()) &&
         timeline_.end() == Timeline::Position{};
}

// A session starts in the first step, before it is known whether the URL stays there. So that step's
// settings are dropped whenever the URL changes something, and added again if the step remains.
void Session::add_opening_settings() {
  if (!is_at_opening_with_settings()) return;
  InitialSettings settings = settings_.loaded();
  settings.seed = settings_.story_seed();
  // A value in the URL wins over the step's, so that a link opens with the settings that it lists.
  InitialSettings own;
  own.add(tasks_.task().settings);
  for (auto& value : own.values) {
    const auto has_id = [&](const auto& given) { return given.first == value.first; };
    if (std::none_of(settings.values.begin(), settings.values.end(), has_id))
      settings.values.push_back(std::move(value));
  }
  start_run({std::move(settings)});
}

void Session::drop_opening_settings() {
  if (!is_at_opening_with_settings()) return;
  start_run({settings_.loaded()});
}

// Gives the task a run of its own. reset() returns to the settings of the URL.
void Session::begin_task(std::size_t index, std::string_view start) {
  const tasks::Task& task = (*tasks_.story())[index];
  start_run({settings_.for_task(task.settings, task.seed)});
  playback_.continue_story();
  tasks_.begin(index, start);
}

void Session::check_story() {
  if (!is_replaying_) tasks_.check();
}

// Returns to the task with which the page loaded. The Simulation view stays open, and the record stays too.
void Session::reset_story() {
  const bool was_in_story = tasks_.story() && !is_in_simulation();
  tasks_.leave(false);
  if (was_in_story) saved_runs_.discard_tasks();
  if (!loaded_task_.empty() && was_in_story) {
    (void)load_task(std::string{loaded_task_});
  } else if (was_in_story && has_default_settings(model(), sim_->tasks().unrelated_controls)) {
    tasks_.begin(0, "");
  }
}

}  // namespace microsims
