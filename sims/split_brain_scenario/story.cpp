// The story: the learner cuts the network, and then has to live with the result.

#include "split_brain_scenario/story.hpp"

#include "split_brain_scenario/model/model.hpp"
#include "split_brain_scenario/narrator/narrator.hpp"
#include "split_brain_scenario/staging.hpp"

namespace microsims::split_brain {
namespace {

using namespace tasks;

constexpr int cuts_among_five = 3;
constexpr Budget rewirings{"cut-*,heal-*", 3};

// The narrator's news, unless that would take the place of a puzzle's rules.
Status progress(const Attempt& attempt, const SplitBrainScenario& model, const Outcome& outcome) {
  if (attempt.marks.empty() || outcome.is_fresh) return {};
  const bool is_planning =
      outcome.settings.by_hand && !outcome.is_electing() && !outcome.journal.has_timed_out;
  if (is_planning) return {};
  if (outcome.latest_writer && outcome.clients[*outcome.latest_writer].fate == Fate::under_way)
    return {};
  return {Status::Kind::note, {}, narrator().status_line(model).news};
}

std::string new_leader(const Outcome& outcome) {
  return node_name(outcome.journal.elected.value_or(0));
}

// Whether a replica has timed out, and nobody is left who could take over.
bool is_election_over(const Outcome& outcome) {
  return outcome.journal.has_timed_out && outcome.election == Election::none;
}

Status wrong_policy(Promotion wanted) {
  return miss(texts::needs_policy, {{"policy", text_of(wanted)}});
}

Status split_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  if (outcome.result.leaders > 1) {
    return won(outcome.cuts.size() == 1 ? texts::split_result_partial : texts::split_result,
               {{"leader", new_leader(outcome)}});
  }
  return progress(attempt, model, outcome);
}

// Repeats the learner's partition, if it cut off a node other than Node 1. The wait is in place of
// the start's "...", and a little longer.
std::string same_partition(const SplitBrainScenario& model, std::string_view wait) {
  const Outcome& outcome = model.outcome();
  const std::vector<NodeId> side =
      outcome.is_split ? outcome.nodes[0].reaches : outcome.settings.sides().members(true);
  if (outcome.settings.nodes() != 3 || side.size() != 2) return {};
  return phrase({"beside-", side[1] + 1, "=true partition ", wait});
}

Status diverge_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  if (outcome.has_diverged) {
    return won(texts::diverge_result, {{"first", money(outcome.node_of(0).balance)},
                                       {"second", money(outcome.node_of(1).balance)}});
  }
  if (outcome.leaders.size() < 2) return lost(texts::diverge_no_rival);
  for (const ClientWrite& write : outcome.writes) {
    const std::string name = transaction_of(write.client);
    if (is_failure(write.fate)) return miss(texts::diverge_failed, {{"write", name}});
    if (outcome.clients[write.client].fate == Fate::confirmed && outcome.is_split) {
      return note(
          texts::diverge_one,
          {{"node", node_name(write.at)}, {"balance", money(write.balance)}, {"write", name}});
    }
  }
  return progress(attempt, model, outcome);
}

Status resolve_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  if (outcome.in_conflict())
    return {Status::Kind::note, texts::resolve_choose,
            about_example(texts::resolve_choose, outcome.settings)};
  if (outcome.is_split && !attempt.marks.empty())
    return note(texts::still_cut, {{"count", outcome.cuts.size()}});
  if (!outcome.is_resolved()) return progress(attempt, model, outcome);
  if (outcome.surplus == 0) return won(texts::resolve_result);
  const std::string balance = money(outcome.stored_balance);
  if (outcome.journal.resolution == Resolution::manual) {
    const std::string reminder = about_example(texts::resolve_reminder, outcome.settings);
    return miss(texts::resolve_wrong, {{"balance", balance}, {"reminder", reminder}});
  }
  return miss(texts::resolve_dropped,
              {{"balance", balance}, {"write", transaction_of(outcome.first_loser.value_or(0))}});
}

std::string merge_by_hand(const SplitBrainScenario& model) {
  // A script takes a number without separators.
  const std::string balance = std::to_string(model.outcome().correct_balance);
  return phrase({"manual-balance=", balance, " +600 resolve-manual ..."});
}

// Whether the election that a client's write came too early for is over.
bool must_write_again(int client, const Outcome& outcome) {
  const std::optional<ClientWrite>& write = outcome.clients[client].write;
  return write && !write->is_current && !outcome.latest_writer && outcome.is_split &&
         is_election_over(outcome);
}

Status majority_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  if (!outcome.has_policy(Promotion::majority)) return wrong_policy(Promotion::majority);
  for (const int served : {0, 1}) {
    const ClientState& winner = outcome.clients[served];
    const ClientState& loser = outcome.clients[1 - served];
    if (winner.fate != Fate::confirmed || loser.fate != Fate::refused) continue;
    if (!outcome.nodes[winner.write->at].lacks_majority &&
        outcome.nodes[loser.write->at].lacks_majority) {
      return won(texts::majority_result,
                 {{"served", texts::people[served]}, {"refused", texts::people[1 - served]}});
    }
  }
  for (const int client : {0, 1}) {
    if (must_write_again(client, outcome))
      return note(texts::write_again, {{"client", texts::people[client]}});
  }
  return progress(attempt, model, outcome);
}

Status fence_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  if (!outcome.has_policy(Promotion::fencing)) return wrong_policy(Promotion::fencing);
  if (outcome.nodes[0].is_up() || outcome.clients[0].fate != Fate::unanswered) {
    if (must_write_again(0, outcome)) return note(texts::write_again, {{"client", texts::ann}});
    return progress(attempt, model, outcome);
  }
  return won(texts::fence_result,
             {{"leader", new_leader(outcome)},
              {"nodes", names_of(outcome.nodes_fenced_by(outcome.leaders.front()))},
              {"ann", texts::ann}});
}

// Once the cuts are spent and can't win, the learner may still run them to see why.
Status warn_if_out_of_cuts(const Outcome& outcome, Status warning) {
  if (std::ssize(outcome.cuts) < cuts_among_five) return {};
  return outcome.election == Election::held ? std::move(warning) : lost(texts::no_timeout);
}

Status depose_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  if (outcome.journal.elected) return won(texts::depose_result, {{"leader", new_leader(outcome)}});
  const std::size_t reached = outcome.nodes[0].reaches.size();
  if (is_election_over(outcome)) {
    return lost(texts::depose_survived,
                {{"reached", reached}, {"node", node_name(outcome.clients[1].target)}});
  }
  if (outcome.is_split && !outcome.is_electing() && !outcome.nodes[0].lacks_majority)
    return warn_if_out_of_cuts(outcome, miss(texts::depose_wasted, {{"reached", reached}}));
  return progress(attempt, model, outcome);
}

Status triple_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  const std::vector<NodeId>& leaders = outcome.leaders;
  if (leaders.size() > 2) return won(texts::triple_result, {{"leaders", names_of(leaders)}});
  // The cuts must form a triangle between Node 1 and two replicas.
  int cut_replicas = 0;
  for (NodeId node = 1; node < max_nodes; ++node)
    cut_replicas += outcome.nodes[node].reaches.size() < max_nodes;
  if (is_election_over(outcome))
    return lost(texts::triple_too_few, {{"leader", new_leader(outcome)}});
  if (!outcome.is_electing() && cut_replicas > 2)
    return warn_if_out_of_cuts(outcome, miss(texts::triple_wasted));
  return progress(attempt, model, outcome);
}

Status lose_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  if (attempt.count("write-lost") > 0) {
    std::vector<NodeId> nodes = outcome.all_nodes();
    std::erase_if(nodes, [&](NodeId node) { return !outcome.nodes[node].has_rolled_back; });
    return won(texts::lose_result,
               {{"leader", new_leader(outcome)}, {"nodes", names_of(nodes)}, {"ann", texts::ann}});
  }
  if (!outcome.nodes[1].log.empty() && !outcome.nodes[2].log.empty())
    return lost(texts::lose_replicated, {{"ann", texts::ann}});
  if (outcome.is_split && !outcome.journal.elected && outcome.election == Election::none)
    return lost(texts::lose_wasted);
  if (attempt.count("powered-off") == 0)
    return attempt.count("heal") > 0 ? lost(texts::lose_healed) : progress(attempt, model, outcome);
  if (attempt.count("write-confirmed") == 0) return lost(texts::lose_too_late);
  return outcome.is_split ? note(texts::lose_now_heal, {{"leader", new_leader(outcome)}})
                          : progress(attempt, model, outcome);
}

Status explain_lost_vote(const Outcome& outcome) {
  if (!outcome.refusal) return lost(texts::rivals_too_few);
  return lost(texts::rivals_refused, {{"node", node_name(outcome.refusal->voter)}});
}

// One failed vote ends the attempt, because its higher term could then depose Node 1 for no visible reason.
Status rivals_goal(const Attempt& attempt, const SplitBrainScenario& model) {
  const Outcome& outcome = model.outcome();
  if (attempt.count("not-elected") > 0) return explain_lost_vote(outcome);
  const bool is_spent = attempt.count(rewirings.counts) == rewirings.most;
  if (!outcome.journal.elected)
    return is_spent && !outcome.is_voting() ? miss(texts::rivals_spent) : Status{};
  for (const NodeId rival : {1U, 0U}) {
    if (!outcome.nodes[rival].lacks_majority) continue;
    const std::size_t reached = outcome.nodes[rival].reaches.size();
    if (!is_spent) return note(texts::rivals_elected);
    return lost(texts::rivals_short, {{"node", node_name(rival)}, {"reached", reached}});
  }
  if (outcome.leaders.size() > 1) return note(texts::rivals_both_reach);
  return won(texts::rivals_result, {{"node", names_of(outcome.shared_nodes())}});
}

}  // namespace

const tasks::Story& story() {
  static const tasks::Story story{
      .steps =
          {{.texts = texts::tasks::split(),
            .controls = "cut-*,heal,heal-*",
            .shows = show(Layout::nodes),
            .goal = goal<split_goal>,
            .solution = "cut-1-2 +500 cut-1-3 @elected +1400"},
           {.texts = texts::tasks::diverge(),
            .settings = "by-hand=true",
            .start = "partition ...",
            .carry =
                [](const SplitBrainScenario& model) { return same_partition(model, "+12000"); },
            .controls = "write-*",
            .shows = show(Layout::bank, Part::client_a, Part::client_b),
            .shows_once_won = parts(Part::damage),
            .goal = goal<diverge_goal>,
            .solution = "write-a ... +600 write-b ..."},
           {.texts = texts::tasks::resolve(),
            .start = "partition ...",
            .carry =
                [](const SplitBrainScenario& model) { return same_partition(model, "+17000"); },
            .controls = "heal,heal-*,resolve-lww,resolve-manual,manual-balance,choose-again",
            .shows = show(Layout::bank, Part::client_a, Part::client_b, Part::heal_chip),
            .goal = goal<resolve_goal>,
            .solution = "heal ... +600 resolve-lww ... +2500 choose-again +600",
            .solution_ending =
                [](const SplitBrainScenario& model) { return merge_by_hand(model); }},
           {.texts = texts::tasks::majority(),
            .settings = "promotion=majority",
            .controls = "cut-*,heal,heal-*,write-*",
            .shows = show(Layout::bank, Part::client_a, Part::client_b),
            .correct = 2,
            .goal = goal<majority_goal>,
            .solution = "cut-1-2 +500 cut-1-3 ... write-a ... write-b ..."},
           {.texts = texts::tasks::fence(),
            .settings = "promotion=fencing",
            .controls = "cut-*,heal,heal-*,write-a",
            .shows = show(Layout::bank, Part::client_a),
            .correct = 2,
            .goal = goal<fence_goal>,
            .solution = "cut-1-2 +500 cut-1-3 ... write-a ..."}},
      .puzzles =
          {{.texts = texts::tasks::depose(),
            .settings = "promotion=majority&nodes=5&by-hand=true",
            .controls = "cut-*,start-timeout",
            .shows = show(Layout::nodes),
            .goal = goal<depose_goal>,
            .solution = "cut-1-2 +600 cut-1-3 +600 cut-1-4 +900 start-timeout ...",
            .budget = {"cut-*", cuts_among_five},
            .depth = 4},
           {.texts = texts::tasks::triple(),
            .settings = "nodes=5&by-hand=true",
            .controls = "cut-*,start-timeout",
            .shows = show(Layout::nodes),
            .goal = goal<triple_goal>,
            .solution = "cut-1-2 +600 cut-1-4 +600 cut-2-4 +900 start-timeout ...",
            .budget = {"cut-*", cuts_among_five},
            .depth = 4},
           {.texts = texts::tasks::lose(),
            .settings = "promotion=fencing&by-hand=true",
            .controls = "cut-*,write-a,start-timeout,heal",
            .shows =
                show(Layout::bank, Part::client_a, Part::cut_chips, Part::heal_chip, Part::copies),
            .goal = goal<lose_goal>,
            .solution = "cut-1-2 +700 write-a ... +700 start-timeout ... +2000 heal ...",
            .budget = {"cut-*", 1},
            .depth = 5},
           {.texts = texts::tasks::rivals(),
            .settings = "promotion=majority&nodes=5&by-hand=true&timeout=30",
            .start = "cut-1-2 cut-1-5 cut-2-3 cut-2-4 cut-3-4 cut-3-5 cut-4-5",
            .controls = "cut-1-3,cut-1-4,cut-1-5,cut-2-*,heal-1-3,heal-1-4,heal-1-5,heal-2-*,ask-*",
            .shows = show(Layout::rivals),
            .goal = goal<rivals_goal>,
            .solution = "cut-1-4 +700 heal-2-4 +900 ask-2 ... +1200 heal-1-4 ...",
            .budget = rewirings,
            .depth = 4,
            .is_bonus = true}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .fill = [](Text text,
                 const SplitBrainScenario& model) { return about_example(text, model.settings()); },
      .authors_example = "balance,withdrawal,deposit",
      .drawn_controls = "heal,resolve-lww,resolve-manual,manual-balance"};
  return story;
}

}  // namespace microsims::split_brain
