// The story: the learner cuts the network, and then has to live with the result.

#include "split_brain_scenario/story.hpp"

#include "split_brain_scenario/model.hpp"

namespace microsims {
namespace {

namespace texts = split_brain_scenario_texts;
using namespace tasks;
using Bank = const SplitBrainScenario&;

constexpr int cuts_among_five = 3;

// Whatever else the learner has done, the model's status line describes it.
Status progress(const Attempt& attempt, Bank bank) {
  if (attempt.marks.empty()) return {};
  if (bank.is_cutting() && !bank.setup().by_hand) return note(texts::keep_cutting);
  return {Status::Kind::note, {}, bank.status()};
}

std::string new_leader(Bank bank) {
  return node_name(bank.cluster().elected().value_or(0));
}

bool has_settled(Bank bank) {
  return bank.cluster().split() && bank.decided() && !bank.moving();
}

Status wrong_policy(Promotion wanted) {
  return miss(texts::needs_policy,
              {{"policy", texts::promotions[static_cast<std::size_t>(wanted)].label}});
}

Status split_goal(const Attempt& attempt, Bank bank) {
  if (bank.outcome().leaders > 1) return won(texts::split_result, {{"leader", new_leader(bank)}});
  return progress(attempt, bank);
}

Status diverge_goal(const Attempt& attempt, Bank bank) {
  if (bank.cluster().value(0) == balance_a && bank.cluster().value(bank.target_b()) == balance_b &&
      bank.fate_seen_by(0) == Fate::confirmed && bank.fate_seen_by(1) == Fate::confirmed)
    return won(texts::diverge_result);
  if (bank.cluster().leaders().size() < 2) return lost(texts::diverge_no_rival);
  const std::vector<ClientWrite> writes = bank.writes();
  for (const ClientWrite& write : writes) {
    if (write.fate == Fate::refused || write.fate == Fate::unanswered)
      return miss(texts::diverge_failed, {{"write", write.name}});
  }
  if (writes.size() != 1 || !bank.replies_arrived() || !bank.cluster().split())
    return progress(attempt, bank);
  return note(texts::diverge_one,
              {{"node", node_name(writes[0].at)}, {"balance", money(writes[0].balance)}});
}

Status resolve_goal(const Attempt& attempt, Bank bank) {
  if (bank.in_conflict()) return note(texts::resolve_choose);
  if (bank.resolution() == Resolution::none) return progress(attempt, bank);
  const std::int64_t balance = bank.cluster().value(0);
  if (balance == balance_of_both) return won(texts::resolve_result_merged);
  if (bank.resolution() == Resolution::manual)
    return lost(texts::resolve_wrong, {{"balance", money(balance)}});
  return won(texts::resolve_result, {{"balance", money(balance)},
                                     {"write", texts::writes[balance == balance_a ? 1 : 0].label}});
}

Status majority_goal(const Attempt& attempt, Bank bank) {
  if (bank.setup().promotion != Promotion::majority) return wrong_policy(Promotion::majority);
  for (const int served : {0, 1}) {
    if (bank.fate_seen_by(served) == Fate::confirmed &&
        bank.fate_seen_by(1 - served) == Fate::refused) {
      return won(texts::majority_result,
                 {{"served", texts::clients[served]}, {"refused", texts::clients[1 - served]}});
    }
  }
  return progress(attempt, bank);
}

Status fence_goal(const Attempt& attempt, Bank bank) {
  if (bank.setup().promotion != Promotion::fencing) return wrong_policy(Promotion::fencing);
  if (bank.cluster().up(0) || bank.fate_seen_by(0) != Fate::unanswered)
    return progress(attempt, bank);
  return won(texts::fence_result, {{"leader", new_leader(bank)},
                                   {"nodes", names_of(bank.nodes_in(LogCluster::Role::down))}});
}

// In a puzzle, the timer can't start unless a replica has lost the leader.
Status before_the_outcome(const Attempt& attempt, Bank bank, int cuts) {
  const bool is_stuck = bank.is_cutting() && bank.cut_links() == cuts && !bank.can_start_timeout();
  return is_stuck ? lost(texts::cuts_wasted) : progress(attempt, bank);
}

Status depose_goal(const Attempt& attempt, Bank bank) {
  if (!has_settled(bank)) return before_the_outcome(attempt, bank, cuts_among_five);
  if (bank.cluster().elected()) return won(texts::depose_result, {{"leader", new_leader(bank)}});
  return lost(texts::depose_survived, {{"reached", bank.reached_by(0).size()}});
}

Status triple_goal(const Attempt& attempt, Bank bank) {
  if (!has_settled(bank)) return before_the_outcome(attempt, bank, cuts_among_five);
  const std::vector<NodeId> leaders = bank.cluster().leaders();
  if (leaders.size() < 3) return lost(texts::triple_too_few);
  return won(texts::triple_result, {{"leaders", names_of(leaders)}});
}

Status lose_goal(const Attempt& attempt, Bank bank) {
  const LogCluster& cluster = bank.cluster();
  if (attempt.count("write-lost") > 0)
    return won(texts::lose_result, {{"leader", new_leader(bank)}});
  if (!cluster.log(1).empty() && !cluster.log(2).empty()) return lost(texts::lose_replicated);
  if (attempt.count("powered-off") == 0)
    return attempt.count("heal") > 0 ? lost(texts::lose_healed)
                                     : before_the_outcome(attempt, bank, 1);
  if (attempt.count("write-confirmed") == 0) return lost(texts::lose_too_late);
  return cluster.split() ? note(texts::lose_now_heal, {{"leader", new_leader(bank)}})
                         : progress(attempt, bank);
}

}  // namespace

const tasks::Story& split_brain_scenario_story() {
  static const tasks::Story story{
      .steps = {{.texts = texts::tasks::split(),
                 .controls = "cut-*",
                 .goal = goal<split_goal>,
                 .solution = "cut-1-2 +500 cut-1-3 @elected +1400"},
                {.texts = texts::tasks::diverge(),
                 .settings = "by-hand=true",
                 .start = "partition ...",
                 .controls = "write-*",
                 .goal = goal<diverge_goal>,
                 .solution = "write-a ... +600 write-b ..."},
                {.texts = texts::tasks::resolve(),
                 .start = "partition ...",
                 .controls = "heal,resolve-*,manual-balance",
                 .goal = goal<resolve_goal>,
                 .solution = "heal ... +2500 resolve-lww ..."},
                {.texts = texts::tasks::majority(),
                 .settings = "promotion=majority",
                 .controls = "cut-*",
                 .correct = 2,
                 .goal = goal<majority_goal>,
                 .solution = "cut-1-2 +500 cut-1-3 ..."},
                {.texts = texts::tasks::fence(),
                 .settings = "promotion=fencing",
                 .controls = "cut-*",
                 .correct = 2,
                 .goal = goal<fence_goal>,
                 .solution = "cut-1-2 +500 cut-1-3 ..."}},
      .puzzles = {{.texts = texts::tasks::depose(),
                   .settings = "promotion=majority&nodes=5&by-hand=true",
                   .controls = "cut-*,start-timeout",
                   .cue = "no-clients",
                   .goal = goal<depose_goal>,
                   .solution = "cut-1-2 +600 cut-1-3 +600 cut-1-4 +900 start-timeout ...",
                   .budget = {"cut-*", cuts_among_five},
                   .depth = 4},
                  {.texts = texts::tasks::triple(),
                   .settings = "nodes=5&by-hand=true",
                   .controls = "cut-*,start-timeout",
                   .cue = "no-clients",
                   .goal = goal<triple_goal>,
                   .solution = "cut-1-2 +600 cut-1-4 +600 cut-2-4 +900 start-timeout ...",
                   .budget = {"cut-*", cuts_among_five},
                   .depth = 4},
                  {.texts = texts::tasks::lose(),
                   .settings = "promotion=fencing&by-hand=true",
                   .controls = "cut-*,write-a,start-timeout,heal",
                   .cue = "one-client",
                   .goal = goal<lose_goal>,
                   .solution = "cut-1-2 +700 write-a ... +700 start-timeout ... +2000 heal ...",
                   .budget = {"cut-*", 1},
                   .depth = 5}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer}};
  return story;
}

}  // namespace microsims
