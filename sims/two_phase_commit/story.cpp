// The story: the learner delivers the coordinator's messages, and chooses who crashes and when.

#include "two_phase_commit/story.hpp"

#include "two_phase_commit/model.hpp"
#include "two_phase_commit/staging.hpp"

namespace microsims::two_phase_commit_sim {
namespace {

using tasks::lost, tasks::miss, tasks::note, tasks::won;
using Phase = CommitNode::Phase;

constexpr std::string_view all_voted = "deliver-1 deliver-2 deliver-3 ...";
constexpr int total_to_forge = 1050;

bool is_settled(const TwoPhaseCommit& bank) {
  return !bank.has_shard_in(Phase::idle) && !bank.has_locks();
}

tasks::Status commit_goal(const tasks::Attempt& attempt, const TwoPhaseCommit& bank) {
  if (attempt.count("done") > 0) return won(texts::commit_result);
  if (attempt.count("aborted") > 0) return lost(texts::yes_was_missing);
  if (attempt.count("committed") > 0) return note(texts::commit_decided);
  return bank.has_shard_in(Phase::prepared) ? note(texts::commit_voted) : tasks::Status{};
}

tasks::Status veto_goal(const tasks::Attempt& attempt, const TwoPhaseCommit& bank) {
  if (attempt.count("aborted") == 0) return {};
  return bank.node(0).awaited.empty() ? won(texts::veto_result) : note(texts::veto_decided);
}

tasks::Status crash_goal(const tasks::Attempt& attempt, const TwoPhaseCommit& bank) {
  if (attempt.count("deliver-*") > 0) return lost(texts::crash_first);
  if (bank.up(0))
    return attempt.count("blocked") > 0 ? miss(texts::crash_still_up) : tasks::Status{};
  return attempt.count("blocked") > 0 ? won(texts::crash_result) : note(texts::crash_now_wait);
}

tasks::Status recover_goal(const tasks::Attempt& attempt, const TwoPhaseCommit& bank) {
  if (attempt.count("aborted") == 0) return {};
  if (bank.node(0).awaited.empty()) return won(texts::recover_result);
  return note(attempt.count("coordinator") > 1 ? texts::recover_again : texts::recover_decided);
}

tasks::Status vanish_goal(const tasks::Attempt&, const TwoPhaseCommit& bank) {
  if (!is_settled(bank)) return {};
  const std::string total = TwoPhaseCommit::dollars(bank.money().sum);
  return bank.money().missing > 0 ? won(texts::vanish_result, {{"total", total}})
                                  : lost(texts::vanish_none, {{"total", total}});
}

tasks::Status forge_goal(const tasks::Attempt& attempt, const TwoPhaseCommit& bank) {
  if (attempt.count("aborted") > 0) return lost(texts::yes_was_missing);
  if (!is_settled(bank)) return {};
  if (bank.money().sum == total_to_forge) return won(texts::forge_result);
  return lost(texts::forge_total, {{"total", TwoPhaseCommit::dollars(bank.money().sum)}});
}

tasks::Status silence_goal(const tasks::Attempt& attempt, const TwoPhaseCommit& bank) {
  if (attempt.count("learned") > 0) return lost(texts::silence_learned);
  if (bank.all_shards_in(Phase::committed)) return lost(texts::silence_told);
  bool has_crashed = false, has_asked = false;
  for (const Mark& mark : attempt.marks) {
    has_crashed |= mark.id.starts_with("node-");
    has_asked |= has_crashed && mark.id == "blocked";
  }
  for (NodeId shard = 1; has_crashed && shard < bank.size(); ++shard) {
    const bool knows = bank.phase_of(shard) == Phase::committed;
    if (knows == bank.up(shard))
      return tasks::doomed(knows ? texts::silence_witness : texts::silence_wrong_shard,
                           {{"shard", bank.name(shard)}});
  }
  if (!has_asked)
    return attempt.count("blocked") > 0 ? miss(texts::silence_early) : tasks::Status{};
  if (bank.up(0)) return miss(texts::crash_still_up);
  return bank.moving() ? tasks::Status{} : won(texts::silence_result);
}

}  // namespace

const tasks::Story& story() {
  using tasks::goal;
  static const tasks::Story all{
      .steps = {{.texts = texts::tasks::commit(),
                 .controls = "deliver-*",
                 .goal = goal<commit_goal>,
                 .solution = "deliver-1 +400 deliver-2 +400 deliver-3 ... +1200 deliver-1 +400 "
                             "deliver-2 +400 deliver-3 ..."},
                {.texts = texts::tasks::veto(),
                 .settings = "refuse=true",
                 .start = "deliver-2 deliver-3 ...",
                 .controls = "deliver-*",
                 .correct = 1,
                 .goal = goal<veto_goal>,
                 .solution = "deliver-1 ... +1200 deliver-1 +400 deliver-2 +400 deliver-3 ..."},
                {.texts = texts::tasks::crash(),
                 .start = all_voted,
                 .controls = "coordinator,deliver-*,time-out",
                 .shows = show(Layout::bank, Part::victim),
                 .correct = 3,
                 .goal = goal<crash_goal>,
                 .solution = "coordinator=false +1500 time-out"},
                {.texts = texts::tasks::recover(),
                 .start = "deliver-1 deliver-2 deliver-3 coordinator=false ...",
                 .controls = "coordinator,deliver-*",
                 .correct = 2,
                 .goal = goal<recover_goal>,
                 .solution = "coordinator=true +1500 deliver-1 +400 deliver-2 +400 deliver-3 ..."},
                {.texts = texts::tasks::vanish(),
                 .settings = "abort-alone=true",
                 .start = "deliver-1 deliver-2 deliver-3 ... deliver-1 ...",
                 .controls = "deliver-*,time-out",
                 .shows = show(Layout::bank, Part::victim),
                 .hides_hand = true,
                 .goal = goal<vanish_goal>,
                 .solution = "deliver-2 ... +900 time-out"}},
      .puzzles = {{.texts = texts::tasks::forge(),
                   .settings = "abort-alone=true",
                   .controls = "deliver-*,time-out",
                   .goal = goal<forge_goal>,
                   .solution = "deliver-1 deliver-2 deliver-3 ... +900 deliver-2 ... +900 time-out",
                   .depth = 6},
                  {.texts = texts::tasks::silence(),
                   .settings = "ask-peers=true",
                   // The pause tells this start apart from the first moves of a replay.
                   .start = "+1 deliver-1 deliver-2 deliver-3 ...",
                   .controls = "coordinator,deliver-*,node-*,time-out",
                   .shows = show(Layout::bank, Part::victim),
                   .goal = goal<silence_goal>,
                   .solution = "deliver-1 ... node-1=false +900 coordinator=false +900 time-out",
                   .budget = {"node-*", 1},
                   .depth = 4}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer}};
  return all;
}

}  // namespace microsims::two_phase_commit_sim
