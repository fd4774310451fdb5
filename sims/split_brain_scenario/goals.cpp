// The figure's goals: cause a split brain, prevent it, and then attack the cure.

#include "split_brain_scenario/goals.hpp"

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {
namespace {

using namespace tasks;

bool allows_two_leaders(const Outcome& outcome) {
  return outcome.has_policy(Promotion::timeout_only) || outcome.has_policy(Promotion::bully);
}

Status judge_split(const Attempt&, const SplitBrainScenario& model) {
  const Outcome outcome = model.outcome();
  if (!allows_two_leaders(outcome)) return miss(texts::goal_split_prevented);
  if (outcome.is_resolved()) {
    if (outcome.result.lost == 0) return won(texts::goal_split_merged);
    const bool has_winner = !outcome.clients[0].is_lost || !outcome.clients[1].is_lost;
    return has_winner ? won(texts::goal_split_dropped) : miss(texts::goal_split_miscounted);
  }
  if (outcome.in_conflict()) return note(texts::goal_split_decide);
  if (outcome.awaits_writes && outcome.is_electing() && outcome.writes.size() < 2)
    return note(texts::goal_split_wait);
  if (outcome.awaits_writes || !outcome.is_split) return {};
  if (outcome.has_diverged) return note(texts::goal_split_heal);
  return outcome.leaders.size() > 1 ? note(texts::goal_split_write) : Status{};
}

Status judge_prevention(const Attempt&, const SplitBrainScenario& model) {
  const Outcome outcome = model.outcome();
  const Journal& journal = outcome.journal;
  if (outcome.is_fresh && outcome.has_policy(Promotion::majority)) return note(texts::try_majority);
  if (outcome.is_fresh && outcome.has_policy(Promotion::bully)) return note(texts::try_bully);
  if (outcome.is_fresh && outcome.has_policy(Promotion::fencing)) return note(texts::try_fencing);
  if (allows_two_leaders(outcome)) {
    if (journal.most_leaders == 1) return {};
    const bool is_bully = outcome.has_policy(Promotion::bully);
    return miss(is_bully ? texts::goal_prevent_bully : texts::goal_prevent_timeout);
  }
  const bool has_failed_over = journal.has_ousted && journal.elected && outcome.leaders.size() == 1;
  if (!has_failed_over || outcome.awaits_writes) return {};
  if (journal.has_fenced_majority) return miss(texts::goal_prevent_backfired);
  if (outcome.has_policy(Promotion::majority)) return won(texts::goal_prevent_voted);
  const bool has_lost_write = outcome.stored_balance != outcome.correct_balance;
  return won(has_lost_write ? texts::goal_prevent_lossy : texts::goal_prevent_fenced);
}

// The reader has made the case once they have moved the crown, and both nodes reach a majority.
Status judge_rivals(const Attempt&, const SplitBrainScenario& model) {
  const Outcome outcome = model.outcome();
  if (outcome.goal != Goal::rivals || outcome.is_fresh) return {};
  for (const NodeId node : {1U, 0U}) {
    const NodeState& state = outcome.nodes[node];
    if (!state.lacks_majority) continue;
    if (node == 0 && outcome.nodes[1].leads()) return note(texts::goal_rivals_swapped);
    return note(texts::goal_rivals_short,
                {{"node", node_name(node)}, {"count", 3 - state.reaches.size()}});
  }
  if (outcome.leaders.size() != 1) return {};
  if (!outcome.journal.elected) return miss(texts::goal_rivals_loyal);
  NodeId shared = 2;
  while (!outcome.is_shared(shared)) ++shared;
  return won(texts::goal_rivals_overlap, {{"node", node_name(shared)}});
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
