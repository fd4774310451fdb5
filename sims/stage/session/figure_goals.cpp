#include "stage/session/figure_goals.hpp"

namespace microsims {
namespace {

// Goals can be played in any order, so the search wraps around.
std::optional<std::size_t> next_goal(const GoalCard& card) {
  for (std::size_t offset = 0; offset < card.goals.size(); ++offset) {
    const std::size_t index = (card.started.value_or(0) + offset) % card.goals.size();
    if (index != card.started && !card.goals[index].is_done) return index;
  }
  return std::nullopt;
}

}  // namespace

const tasks::Goals* FigureGoals::goals() const {
  return run_.sim().goals && tasks_.story() ? &run_.sim().goals() : nullptr;
}

void FigureGoals::start(std::size_t index) {
  if (!goals() || index >= tasks::Goals::count) return;
  leave();
  if (index > 0) return navigator_.visit_task(goals()->tasks[index - 1]);
  watching_ = Watching::started;
  has_moved_since_start_ = false;
}

void FigureGoals::leave() {
  watching_ = Watching::quietly;
  navigator_.show_simulation();
  run_.count_change();
}

void FigureGoals::note_move(bool is_own) {
  if (!goals() || !is_figure_on_screen()) return;
  has_own_move_ = is_own;
  has_moved_since_start_ = true;
}

void FigureGoals::check() {
  if (!goals() || !is_figure_on_screen() || !has_own_move_) return;
  const tasks::Experiment& experiment = goals()->experiment;
  const bool is_ticked = record_.has(experiment.id, StoryRecord::Flag::done);
  if (is_ticked && watching_ != Watching::unasked) return;
  const bool is_met = experiment.judge(run_.model()).kind == tasks::Status::Kind::won;
  if (is_met) record_.add(experiment.id, StoryRecord::Flag::done);
  // Free play gets the verdict only once, so that it doesn't nag during later experiments.
  if (watching_ != Watching::started) watching_ = is_met ? Watching::unasked : Watching::quietly;
}

GoalCard FigureGoals::card() const {
  if (!goals() || !(is_figure_on_screen() || navigator_.is_visiting())) return {};
  const tasks::Experiment& experiment = goals()->experiment;
  GoalCard card;
  card.goals.push_back(
      {experiment.id, experiment.title, record_.has(experiment.id, StoryRecord::Flag::done)});
  for (const std::string_view id : goals()->tasks) {
    if (navigator_.current_task() == id) card.started = card.goals.size();
    card.goals.push_back(entry_of_task(id));
  }
  if (is_figure_on_screen() && watching_ != Watching::quietly) describe_experiment(card);
  card.next = next_goal(card);
  return card;
}

// Watching a puzzle's solution doesn't solve it.
GoalCard::Entry FigureGoals::entry_of_task(std::string_view id) const {
  using Flag = StoryRecord::Flag;
  const tasks::Story& story = *tasks_.story();
  const std::size_t index = navigator_.task_index(id);
  const Flag finished = story.is_puzzle(index) ? Flag::solved : Flag::done;
  return {id, story[index].sentences().title, record_.has(id, finished)};
}

void FigureGoals::describe_experiment(GoalCard& card) const {
  const tasks::Experiment& experiment = goals()->experiment;
  tasks::Status status = experiment.judge(run_.model());
  const bool is_met = status.kind == tasks::Status::Kind::won;
  if (watching_ == Watching::unasked && !is_met) return;  // the reader has rewound the run
  card.started = 0;
  card.task = experiment.task;
  card.status = std::move(status);
  card.is_unasked = watching_ == Watching::unasked;
  const Control* first = run_.model().controls().find(experiment.first_move);
  if (first && first->is_enabled() && !is_met && !has_moved_since_start_)
    card.first_move = Command{first->id, std::nullopt};
}

}  // namespace microsims
