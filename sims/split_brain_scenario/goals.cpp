// The figure's goals: cause a split brain, prevent it, and then attack the cure.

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

Status judge_split(const Attempt&, const SplitBrainScenario& model) {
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

Status judge_prevention(const Attempt&, const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  if (outcome.is_fresh && outcome.has_policy(Promotion::majority)) return note(texts::try_majority);
  if (outcome.is_fresh && outcome.has_policy(Promotion::bully)) return note(texts::try_bully);
  if (outcome.is_fresh && outcome.has_policy(Promotion::fencing)) return note(texts::try_fencing);
  if (outcome.settings.allows_two_leaders()) {
    const bool is_bully = outcome.has_policy(Promotion::bully);
    if (outcome.journal.most_leaders > 1)
      return miss(is_bully ? texts::goal_prevent_bully : texts::goal_prevent_timeout);
  } else if (outcome.has_left_node_1_out) {
    if (outcome.has_policy(Promotion::majority)) return won(texts::goal_prevent_voted);
    const bool has_lost_write = outcome.stored_balance != outcome.correct_balance;
    return won(has_lost_write ? texts::goal_prevent_lossy : texts::goal_prevent_fenced);
  }
  if (outcome.has_fenced_majority) return miss(texts::goal_prevent_backfired);
  return outcome.is_split && !outcome.is_moving ? note(texts::goal_prevent_untested) : Status{};
}

// Only the links decide, because the overlap rules out a second leader whoever holds the crown.
Status judge_rivals(const Attempt&, const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  if (outcome.goal != Goal::rivals || outcome.is_fresh) return {};
  for (const NodeId node : {1U, 0U}) {
    const NodeState& state = outcome.nodes[node];
    if (!state.lacks_majority) continue;
    return note(texts::goal_rivals_short,
                {{"node", node_name(node)}, {"count", 3 - state.reaches.size()}});
  }
  std::vector<NodeId> shared = outcome.all_nodes();
  std::erase_if(shared, [&](NodeId node) { return !outcome.is_shared(node); });
  if (shared.size() > 1) return note(texts::goal_rivals_shared, {{"nodes", names_of(shared)}});
  if (outcome.leaders.size() > 1) return {};  // the older one is about to be deposed
  return won(texts::goal_rivals_overlap, {{"node", names_of(shared)}});
}

}  // namespace

const Goals& goals() {
  static const Goals all{{
      {.task = texts::goal_split_aim,
       .judge = goal<judge_split>,
       .first_move = [](const SplitBrainScenario&) { return std::string{"partition"}; }},
      {.task = texts::goal_prevent_aim, .judge = goal<judge_prevention>},
      {.task = texts::goal_rivals_aim,
       .judge = goal<judge_rivals>,
       .first_move = [](const SplitBrainScenario&) { return heal_id(1, 4); }},
  }};
  return all;
}

}  // namespace microsims::split_brain
