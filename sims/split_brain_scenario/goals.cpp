// The figure's goals: the specified experiment, and two of the story's tasks.

#include "split_brain_scenario/goals.hpp"

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {
namespace {

using namespace tasks;

Status judge_resolution(const Outcome& outcome) {
  if (outcome.journal.resolution == Resolution::manual && outcome.surplus == 0)
    return won(texts::goal_split_merged);
  return outcome.journal.has_kept_a_side ? won(texts::goal_split_dropped)
                                         : miss(texts::goal_split_miscounted);
}

// After the first wait the timer is too short for reading, so the hint comes before it starts.
bool can_write_early(const Outcome& outcome) {
  if (!outcome.has_policy(Promotion::timeout_only) || outcome.settings.by_hand) return false;
  if (outcome.is_fresh) return outcome.has_waited;
  return outcome.awaits_writes && outcome.is_electing() && outcome.writes.size() < 2;
}

Status judge_split(const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  const NamedValues names = {{"ann", texts::ann}, {"ben", texts::ben}};
  if (!outcome.settings.allows_two_leaders()) return miss(texts::goal_split_prevented);
  if (outcome.is_fresh && outcome.journal.has_changed_policy) return note(texts::goal_split_policy);
  if (outcome.is_resolved()) return judge_resolution(outcome);
  if (outcome.in_conflict()) return note(texts::goal_split_decide);
  if (can_write_early(outcome)) return note(texts::goal_split_wait, names);
  if (outcome.awaits_writes || !outcome.is_split) return {};
  if (outcome.has_diverged) return note(texts::goal_split_heal);
  return outcome.leaders.size() > 1 ? note(texts::goal_split_write, names) : Status{};
}

}  // namespace

const tasks::Goals& goals() {
  static const tasks::Goals all{
      .experiment = {.id = "goal-split",
                     .title = texts::goal_split,
                     .task = texts::goal_split_aim,
                     .judge = [](const SplitBrainScenario& model) { return judge_split(model); },
                     .first_move = "partition"},
      .tasks = {"triple", "lose"}};
  return all;
}

}  // namespace microsims::split_brain
