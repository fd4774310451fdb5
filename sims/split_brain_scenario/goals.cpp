// The figure's goals: the specified experiment, and two of the story's tasks.

#include "split_brain_scenario/goals.hpp"

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {
namespace {

using namespace tasks;

Status judge_resolution(const Outcome& outcome) {
  if (outcome.journal.resolution == Resolution::manual && outcome.surplus == 0)
    return won(texts::goal_split_merged);
  if (!outcome.journal.has_kept_a_side) return miss(texts::goal_split_miscounted);
  // The discarded log may differ only by what an earlier conflict left in it.
  if (outcome.result.lost == 0) return won(texts::goal_split_kept);
  return won(texts::goal_split_dropped, {{"count", outcome.result.lost}});
}

bool can_write_early(const Outcome& outcome) {
  if (!outcome.has_policy(Promotion::timeout_only) || outcome.settings.by_hand) return false;
  return outcome.awaits_writes && outcome.is_electing() && outcome.writes.size() < 2;
}

Status judge_split(const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  const NamedValues names = {{"ann", texts::ann}, {"ben", texts::ben}};
  if (!outcome.settings.allows_two_leaders()) return miss(texts::goal_split_prevented);
  if (outcome.is_resolved()) return judge_resolution(outcome);
  if (outcome.in_conflict()) return note(texts::goal_split_decide);
  if (can_write_early(outcome)) return note(texts::goal_split_wait, names);
  if (outcome.is_over && outcome.journal.has_timed_out) return note(texts::goal_split_again);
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
      .tasks = {"rivals", "lose"}};
  return all;
}

}  // namespace microsims::split_brain
