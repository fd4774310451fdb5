// The story: three elections in a cluster that runs by itself, and then Raft's log, move by move.

#include "leader_election/story/story.hpp"

#include "leader_election/model/model.hpp"
#include "leader_election/staging.hpp"
#include "leader_election/story/prospects.hpp"
#include "leader_election/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace texts = leader_election_texts;
using namespace election_story;
using election_scene::Layout, election_scene::Part;
using tasks::doomed, tasks::lost, tasks::miss, tasks::note, tasks::won;

constexpr NodeId healthy_leader = 1;  // with seed 1

// The result of a task that ends with an election.
tasks::Status elected(Text result, const LeaderElection& model) {
  const auto& elections = model.nodes().elections();
  if (elections.empty()) return {};
  return won(result, {{"node", node_name(static_cast<int>(elections.front().winner))}});
}

tasks::Status crash_goal(const tasks::Attempt& attempt, const LeaderElection& model) {
  if (attempt.count("elected") > 0) return elected(texts::crash_result, model);
  if (!model.is_electable()) return miss(texts::crash_too_many);
  if (const auto candidate = model.front_runner())
    return note(texts::crash_voting, {{"node", node_name(static_cast<int>(*candidate))}});
  if (!model.nodes().leader()) return note(texts::crash_waiting);
  return model.nodes().all_up() ? tasks::Status{} : miss(texts::crash_follower);
}

tasks::Status tie_goal(const tasks::Attempt& attempt, const LeaderElection& model) {
  if (attempt.count("split-vote") == 0) return {};
  // The result waits for the last messages, so the note stays up until then.
  if (attempt.count("elected") > 0 && !model.moving()) return elected(texts::tie_result, model);
  return attempt.count("stood") >= 4 ? note(texts::tie_voting) : tasks::Status{};
}

tasks::Status depose_goal(const tasks::Attempt&, const LeaderElection& model) {
  if (!model.nodes().all_up()) return miss(texts::depose_crashed);
  for (const Electorate::Election& election : model.nodes().elections()) {
    if (election.winner != healthy_leader) return won(texts::depose_result);
  }
  if (!model.is_electable()) return miss(texts::depose_too_many);
  if (model.nodes().is_whole()) return {};
  const auto leader = model.nodes().leader();
  const bool is_heard = leader && model.reached(*leader) == model.nodes().size();
  return is_heard ? miss(texts::depose_followers) : note(texts::depose_missed);
}

tasks::Status commit_goal(const tasks::Attempt& attempt, const LeaderElection&) {
  if (attempt.count("entry-committed") > 0) return won(texts::commit_result);
  const bool is_only_on_leader = attempt.count("append") > 0 && attempt.count("copy-*") == 0;
  return is_only_on_leader ? note(texts::commit_alone) : tasks::Status{};
}

tasks::Status stale_goal(const tasks::Attempt& attempt, const LeaderElection&) {
  if (attempt.count("election-lost") > 0) return won(texts::stale_result);
  return attempt.count("election-won") > 0 ? miss(texts::stale_won) : tasks::Status{};
}

tasks::Status repair_goal(const tasks::Attempt& attempt, const LeaderElection&) {
  if (attempt.count("overwritten") > 0) return won(texts::repair_result);
  return attempt.count("append") > 0 ? note(texts::repair_conflict) : tasks::Status{};
}

tasks::Status longest_goal(const tasks::Attempt&, const LeaderElection& model) {
  const LogsByHand* logs = model.by_hand();
  if (!logs) return {};
  if (const auto& election = logs->election) {
    const std::size_t candidate = election->candidate;
    bool is_longest = true;
    for (std::size_t node = 0; node < raft_turns::node_count; ++node) {
      is_longest &=
          node == candidate || logs->cluster.log(node).size() < logs->cluster.log(candidate).size();
    }
    const std::string name = node_name(static_cast<int>(candidate));
    if (!election->is_won) {
      return is_longest ? won(texts::longest_result, {{"node", name}})
                        : lost(texts::longest_shorter, {{"node", name}});
    }
    if (logs->cluster.term() > longest_elections)
      return lost(is_longest ? texts::longest_won : texts::longest_spent, {{"node", name}});
  }
  if (can_beat_longest_log(logs->cluster)) return {};
  return doomed(logs->cluster.term() == 1 ? texts::longest_full : texts::longest_hopeless);
}

tasks::Status erase_goal(const tasks::Attempt&, const LeaderElection& model) {
  const LogsByHand* logs = model.by_hand();
  if (!logs) return {};
  if (!logs->cluster.erased().empty())
    return won(texts::erase_result, {{"write", logs->cluster.erased().front().write}});
  if (can_erase_committed(logs->cluster))
    return logs->overwritten.empty() ? tasks::Status{} : miss(texts::erase_uncommitted);
  const Text spent = logs->cluster.has_term_rule() ? texts::erase_protected : texts::erase_spent;
  return doomed(!logs->cluster.leader()                  ? texts::erase_refused
                : logs->cluster.term() > erase_elections ? spent
                : logs->overwritten.empty()              ? texts::erase_hopeless
                                                         : texts::erase_uncommitted);
}

}  // namespace

const tasks::Story& leader_election_story() {
  using tasks::goal;
  constexpr std::string_view by_hand = "by-hand=true";
  static const tasks::Story story{
      .steps = {{.texts = texts::tasks::crash(),
                 .controls = "node-*,staggered-crash",
                 .shows = show(Layout::elections, Part::staggered_crash),
                 .goal = goal<crash_goal>,
                 .solution = "staggered-crash ..."},
                {.texts = texts::tasks::tie(),
                 .shows = show(Layout::elections, Part::new_terms_only),
                 .correct = 3,
                 .goal = goal<tie_goal>,
                 .solution = "split-vote ..."},
                {.texts = texts::tasks::depose(),
                 .seed = 1,
                 .controls = "cut-1-*,cut-2-*,cut-3-*,cut-4-*",
                 .goal = goal<depose_goal>,
                 .solution =
                     "cut-1-2=true +200 cut-2-3=true +200 cut-2-4=true +200 cut-2-5=true ..."},
                {.texts = texts::tasks::commit(),
                 .settings = by_hand,
                 .controls = "append,copy-*",
                 .shows_once_won = parts(Part::term_rule),
                 .goal = goal<commit_goal>,
                 .solution = "append +1500 copy-2"},
                {.texts = texts::tasks::stale(),
                 .settings = by_hand,
                 .start = "append copy-2",
                 .controls = "elect-*",
                 .correct = 1,
                 .goal = goal<stale_goal>,
                 .solution = "elect-3"},
                {.texts = texts::tasks::repair(),
                 .settings = by_hand,
                 .start = "append copy-2 copy-3 append append elect-3",
                 .controls = "append,copy-*",
                 .correct = 2,
                 .goal = goal<repair_goal>,
                 .solution = "append +1500 copy-2 +1500 copy-1"}},
      .puzzles = {{.texts = texts::tasks::longest(),
                   .settings = by_hand,
                   .controls = "append,copy-*,elect-*",
                   .goal = goal<longest_goal>,
                   .solution = "append +1000 append +1200 elect-2 +1200 append +1200 copy-3 +1200 "
                               "elect-1",
                   .budget = {"elect-*", longest_elections},
                   .depth = 6},
                  {.texts = texts::tasks::erase(),
                   .settings = by_hand,
                   .start = "append",
                   .controls = "append,copy-*,elect-*,term-rule",
                   .shows = show(Layout::elections, Part::term_rule),
                   .goal = goal<erase_goal>,
                   .solution = "term-rule=false +1200 elect-3 +1400 append +1400 elect-1 +1400 "
                               "copy-2 +1800 elect-3 +1400 copy-2",
                   .budget = {"elect-*", erase_elections},
                   .depth = 7}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .unrelated_controls = "second-down",
      .drawn_controls = "staggered-crash"};
  return story;
}

}  // namespace microsims
