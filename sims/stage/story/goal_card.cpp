#include "stage/story/goal_card.hpp"

#include <algorithm>

#include "stage/story/task_script.hpp"

namespace microsims {
namespace {

tasks::Status status_of(const tasks::Goal& goal, const Model& model) {
  const std::span<const Mark> marks = model.marks_in_goal();
  return goal.judge({marks, marks}, model);
}

bool has_moved_in_goal(const Model& model) {
  const std::span<const Mark> marks = model.marks_in_goal();
  return std::any_of(marks.begin(), marks.end(), [](const Mark& mark) { return mark.command; });
}

void describe_started_goal(GoalCard& card, const tasks::Goal& goal, const Model& model) {
  card.task = goal.task;
  card.status = status_of(goal, model);
  const Control* action = model.controls().find(goal.action);
  if (action && action->is_enabled()) card.action = action;
  if (goal.first_move && !has_moved_in_goal(model))
    card.first_move = command_in(goal.first_move(model), model);
}

// Goals can be played in any order, so the search wraps around.
std::optional<std::size_t> next_goal(const GoalCard& card) {
  for (std::size_t offset = 0; offset < card.goals.size(); ++offset) {
    const std::size_t index = (card.started.value_or(0) + offset) % card.goals.size();
    if (index != card.started && !card.goals[index].is_done) return index;
  }
  return std::nullopt;
}

}  // namespace

GoalCard goal_card(const Sim& sim, const Model& model, const StoryRecord& record) {
  GoalCard card;
  if (!sim.goals) return card;
  for (int number = 1; number <= Model::goal_count; ++number) {
    const Control& button = model.goal_button(number);
    card.goals.push_back({&button, record.has(button.id, StoryRecord::Flag::done)});
  }
  if (model.goal_number() > 0) {
    const auto index = static_cast<std::size_t>(model.goal_number() - 1);
    card.started = index;
    describe_started_goal(card, sim.goals()[index], model);
    // A link's win shows too, although it earns no lasting tick.
    if (card.status.kind == tasks::Status::Kind::won) card.goals[index].is_done = true;
  }
  card.next = next_goal(card);
  return card;
}

tasks::Status goal_status(const Sim& sim, const Model& model) {
  const auto index = static_cast<std::size_t>(std::max(model.goal_number(), 1) - 1);
  return status_of(sim.goals()[index], model);
}

bool tick_met_goal(const Sim& sim, const Model& model, StoryRecord& record) {
  const std::string& id = model.goal_button(std::max(model.goal_number(), 1)).id;
  if (record.has(id, StoryRecord::Flag::done)) return false;
  if (goal_status(sim, model).kind != tasks::Status::Kind::won) return false;
  record.add(id, StoryRecord::Flag::done);
  return true;
}

}  // namespace microsims
