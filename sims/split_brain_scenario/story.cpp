// The story: the learner cuts the network, and then has to live with the result.

#include "split_brain_scenario/story.hpp"

#include "split_brain_scenario/model.hpp"
#include "split_brain_scenario/staging.hpp"

namespace microsims {
namespace {

namespace texts = split_brain_scenario_texts;
using namespace tasks;

constexpr int cuts_among_five = 3, majority_of_five = 3;

// The latest reply that Ann or Ben got, or else the model's status line.
Status progress(const Attempt& attempt, const SplitBrainScenario& model) {
  if (attempt.marks.empty()) return {};
  if (model.is_healing()) return note(texts::still_cut, {{"count", model.cut_links()}});
  // A note would take the place of a puzzle's rules.
  if (model.is_cutting()) return model.setup().by_hand ? Status{} : note(texts::keep_cutting);
  if (model.over() && !model.moving()) return note(texts::cut_again);
  // A timer that is running is more recent news, and so is a heal.
  const bool is_about_writes = model.is_fresh() || (model.cluster().split() && model.decided());
  if (const std::vector<ClientWrite> writes = model.writes(); is_about_writes && !writes.empty()) {
    const ClientWrite& last = writes.back();
    const Fate fate = model.fate_seen_by(last.client);
    if (fate != Fate::confirmed && fate != Fate::refused) return {};
    const Text refusal =
        model.lacks_majority(last.at) ? texts::without_majority : texts::has_refused;
    return note(fate == Fate::confirmed ? texts::write_taken : refusal,
                {{"node", node_name(last.at)}, {"write", texts::transactions[last.client]}});
  }
  return model.is_fresh() ? Status{} : Status{Status::Kind::note, {}, model.status()};
}

std::string new_leader(const SplitBrainScenario& model) {
  return node_name(model.cluster().elected().value_or(0));
}

Status wrong_policy(Promotion wanted) {
  return miss(texts::needs_policy, {{"policy", text_of(wanted)}});
}

Status split_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  if (model.outcome().leaders > 1) {
    return won(model.cut_links() == 1 ? texts::split_result_partial : texts::split_result,
               {{"leader", new_leader(model)}});
  }
  if (model.is_cutting() && !model.can_start_timeout()) return note(texts::all_hear_leader);
  return progress(attempt, model);
}

// Repeats the learner's partition, if it cut off a node other than Node 1. The wait is in place of
// the start's "...", and a little longer.
std::string same_partition(const SplitBrainScenario& model, std::string_view wait) {
  const std::vector<NodeId> side = model.sides().side(true);
  if (model.setup().nodes() != 3 || side.size() != 2) return {};
  return phrase({"beside-", side[1] + 1, "=true partition ", wait});
}

Status diverge_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  if (model.cluster().value(0) == balance_a &&
      model.cluster().value(model.target_b()) == balance_b &&
      model.fate_seen_by(0) == Fate::confirmed && model.fate_seen_by(1) == Fate::confirmed)
    return won(texts::diverge_result);
  if (model.cluster().leaders().size() < 2) return lost(texts::diverge_no_rival);
  for (const ClientWrite& write : model.writes()) {
    const Text name = texts::transactions[write.client];
    if (write.fate == Fate::refused || write.fate == Fate::unanswered)
      return miss(texts::diverge_failed, {{"write", name}});
    if (model.fate_seen_by(write.client) == Fate::confirmed && model.cluster().split()) {
      return note(
          texts::diverge_one,
          {{"node", node_name(write.at)}, {"balance", money(write.balance)}, {"write", name}});
    }
  }
  return progress(attempt, model);
}

Status resolve_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  if (model.in_conflict()) return note(texts::resolve_choose);
  if (model.resolution() == Resolution::none) return progress(attempt, model);
  const std::int64_t balance = model.cluster().value(0);
  if (balance == balance_of_both) return won(texts::resolve_result_merged);
  if (model.resolution() == Resolution::manual)
    return lost(texts::resolve_wrong, {{"balance", money(balance)}});
  return won(texts::resolve_result, {{"balance", money(balance)},
                                     {"write", texts::transactions[balance == balance_a ? 1 : 0]}});
}

Status majority_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  if (model.setup().promotion != Promotion::majority) return wrong_policy(Promotion::majority);
  for (const int served : {0, 1}) {
    if (model.fate_seen_by(served) == Fate::confirmed &&
        model.fate_seen_by(1 - served) == Fate::refused) {
      return won(texts::majority_result,
                 {{"served", texts::people[served]}, {"refused", texts::people[1 - served]}});
    }
  }
  return progress(attempt, model);
}

Status fence_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  if (model.setup().promotion != Promotion::fencing) return wrong_policy(Promotion::fencing);
  if (model.cluster().up(0) || model.fate_seen_by(0) != Fate::unanswered)
    return progress(attempt, model);
  return won(texts::fence_result, {{"leader", new_leader(model)},
                                   {"nodes", names_of(model.nodes_in(LogCluster::Role::down))}});
}

// Once the cuts are spent and can't win, the learner may still run them to see why.
Status warn_if_out_of_cuts(const SplitBrainScenario& model, Status warning) {
  if (model.cut_links() < cuts_among_five) return {};
  return model.can_start_timeout() ? std::move(warning) : lost(texts::no_timeout);
}

Status depose_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  if (model.cluster().elected()) return won(texts::depose_result, {{"leader", new_leader(model)}});
  const auto reached = static_cast<int>(model.reached_by(0).size());
  if (model.decided()) {
    return lost(texts::depose_survived,
                {{"reached", reached}, {"node", node_name(model.target_b())}});
  }
  if (model.is_cutting() && reached >= majority_of_five)
    return warn_if_out_of_cuts(model, miss(texts::depose_wasted, {{"reached", reached}}));
  return progress(attempt, model);
}

Status triple_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  const std::vector<NodeId> leaders = model.cluster().leaders();
  if (leaders.size() > 2) return won(texts::triple_result, {{"leaders", names_of(leaders)}});
  // The cuts must form a triangle between Node 1 and two replicas.
  int cut_replicas = 0, waiting = 0;
  for (NodeId node = 1; node < max_nodes; ++node) {
    cut_replicas += model.reached_by(node).size() < max_nodes;
    waiting += model.cluster().silence(node) > 0;
  }
  if (model.decided() && waiting == 0)
    return lost(texts::triple_too_few, {{"leader", new_leader(model)}});
  if (model.is_cutting() && cut_replicas > 2)
    return warn_if_out_of_cuts(model, miss(texts::triple_wasted));
  return progress(attempt, model);
}

Status lose_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  const LogCluster& cluster = model.cluster();
  if (attempt.count("write-lost") > 0) {
    std::vector<NodeId> nodes = all_nodes(cluster);
    std::erase_if(nodes, [&](NodeId node) { return !model.has_rolled_back(node); });
    return won(texts::lose_result, {{"leader", new_leader(model)}, {"nodes", names_of(nodes)}});
  }
  if (!cluster.log(1).empty() && !cluster.log(2).empty()) return doomed(texts::lose_replicated);
  if (model.is_cutting() && !model.can_start_timeout()) return doomed(texts::lose_wasted);
  if (attempt.count("powered-off") == 0)
    return attempt.count("heal") > 0 ? lost(texts::lose_healed) : progress(attempt, model);
  if (attempt.count("write-confirmed") == 0) return lost(texts::lose_too_late);
  return cluster.split() ? note(texts::lose_now_heal, {{"leader", new_leader(model)}})
                         : progress(attempt, model);
}

}  // namespace

// Every task turns off Sim::defaults, because a replay opens in its task only if their settings match.
const tasks::Story& split_brain_scenario_story() {
  using split_brain::Layout, split_brain::Part;
  static const tasks::Story story{
      .steps =
          {{.texts = texts::tasks::split(),
            .settings = "hold-writes=true&eager-timer=true&retry-writes=false&replay-cuts=false",
            .controls = "cut-*,heal,heal-*",
            .shows = show(Layout::nodes),
            .goal = goal<split_goal>,
            .solution = "cut-1-2 +500 cut-1-3 @elected +1400"},
           {.texts = texts::tasks::diverge(),
            .settings = "by-hand=true&retry-writes=false&replay-cuts=false",
            .start = "partition ...",
            .carry =
                [](const SplitBrainScenario& model) { return same_partition(model, "+12000"); },
            .controls = "write-*",
            .shows = show(Layout::bank, Part::client_a, Part::client_b),
            .shows_once_won = parts(Part::damage),
            .goal = goal<diverge_goal>,
            .solution = "write-a ... +600 write-b ..."},
           {.texts = texts::tasks::resolve(),
            .settings = "retry-writes=false&replay-cuts=false",
            .start = "partition ...",
            .carry =
                [](const SplitBrainScenario& model) { return same_partition(model, "+17000"); },
            .controls = "heal,heal-*,resolve-*,manual-balance",
            .shows = show(Layout::bank, Part::client_a, Part::client_b, Part::heal_chip),
            .goal = goal<resolve_goal>,
            .solution = "heal ... +600 resolve-lww ..."},
           {.texts = texts::tasks::majority(),
            .settings = "promotion=majority&hold-writes=true&retry-writes=false&replay-cuts=false",
            .former_settings = "promotion=majority&retry-writes=false&replay-cuts=false",
            .controls = "cut-*,heal,heal-*,write-*",
            .shows = show(Layout::bank, Part::client_a, Part::client_b),
            .correct = 2,
            .goal = goal<majority_goal>,
            .solution = "cut-1-2 +500 cut-1-3 ... write-a ... write-b ..."},
           {.texts = texts::tasks::fence(),
            .settings = "promotion=fencing&hold-writes=true&retry-writes=false&replay-cuts=false",
            .former_settings = "promotion=fencing&retry-writes=false&replay-cuts=false",
            .controls = "cut-*,heal,heal-*,write-a",
            .shows = show(Layout::bank, Part::client_a),
            .correct = 2,
            .goal = goal<fence_goal>,
            .solution = "cut-1-2 +500 cut-1-3 ... write-a ..."}},
      .puzzles =
          {{.texts = texts::tasks::depose(),
            .settings =
                "promotion=majority&nodes=5&by-hand=true&retry-writes=false&replay-cuts=false",
            .controls = "cut-*,start-timeout",
            .shows = show(Layout::nodes),
            .goal = goal<depose_goal>,
            .solution = "cut-1-2 +600 cut-1-3 +600 cut-1-4 +900 start-timeout ...",
            .budget = {"cut-*", cuts_among_five},
            .depth = 4},
           {.texts = texts::tasks::triple(),
            .settings = "nodes=5&by-hand=true&retry-writes=false&replay-cuts=false",
            .controls = "cut-*,start-timeout",
            .shows = show(Layout::nodes),
            .goal = goal<triple_goal>,
            .solution = "cut-1-2 +600 cut-1-4 +600 cut-2-4 +900 start-timeout ...",
            .budget = {"cut-*", cuts_among_five},
            .depth = 4},
           {.texts = texts::tasks::lose(),
            .settings = "promotion=fencing&by-hand=true&retry-writes=false&replay-cuts=false",
            .controls = "cut-*,write-a,start-timeout,heal",
            .shows = show(Layout::bank, Part::client_a, Part::heal_chip, Part::damage),
            .goal = goal<lose_goal>,
            .solution = "cut-1-2 +700 write-a ... +700 start-timeout ... +2000 heal ...",
            .budget = {"cut-*", 1},
            .depth = 5}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .drawn_controls = "heal,resolve-lww,resolve-manual,manual-balance"};
  return story;
}

}  // namespace microsims
