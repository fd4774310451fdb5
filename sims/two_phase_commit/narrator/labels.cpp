#include "two_phase_commit/narrator/labels.hpp"

#include <cstdlib>

namespace microsims::two_phase_commit_sim {

using Phase = CommitNode::Phase;

std::string discrepancy(const TwoPhaseCommit& bank) {
  const int missing = bank.money().missing;
  const bool is_lost =
      bank.phase_of(coordinator) == Phase::committed && bank.all_shards_in(Phase::aborted_alone);
  if (missing == 0) return is_lost ? texts::stamp_lost : Text{};
  return fill(missing > 0 ? texts::money_missing : texts::money_too_much,
              {{"amount", TwoPhaseCommit::dollars(std::abs(missing))}});
}

std::string tally(const TwoPhaseCommit& bank, int phase) {
  const CommitNode& self = bank.node(coordinator);
  if (phase == 1) {
    // Votes are counted in memory, so a crash before the decision erases them.
    if (self.was_undecided || (!bank.up(coordinator) && self.phase == Phase::asking))
      return texts::tally_lost;
    return fill(texts::tally, {{"votes", self.yes_votes.size()}, {"count", bank.size() - 1}});
  }
  int told = 0;
  for (NodeId shard = 1; shard < bank.size(); ++shard)
    told += bank.phase_of(shard) != Phase::idle && bank.node(shard).was_told;
  return fill(texts::applied, {{"done", told}, {"count", bank.size() - 1}});
}

Remark log_remark(const TwoPhaseCommit& bank) {
  if (!bank.is_decided()) return {};
  bool one_knows = false, one_timed_out = false;
  for (NodeId shard = 1; shard < bank.size(); ++shard) {
    const Phase phase = bank.phase_of(shard);
    const bool gave_up = phase == Phase::aborted_alone, was_told = bank.node(shard).was_told;
    one_knows |= phase == Phase::committed || phase == Phase::aborted || (gave_up && was_told);
    one_timed_out |= phase == Phase::blocked || (gave_up && !was_told);
  }
  if (one_timed_out)
    return {one_knows ? texts::reason_partly_seen : texts::reason_unseen, Tone::bad};
  const CommitNode& self = bank.node(coordinator);
  if (self.phase == Phase::committed) return {texts::reason_commit};
  return {self.was_refused ? texts::reason_veto : texts::reason_undecided};
}

Remark shard_status(const TwoPhaseCommit& bank, NodeId shard) {
  const CommitNode& self = bank.node(shard);
  const Phase phase = bank.phase_of(shard);
  if (phase == Phase::idle && bank.is_decided()) return {texts::status_silent};
  if (phase == Phase::idle)
    return {bank.will_refuse(shard) ? texts::status_frozen : texts::status_idle};
  if (self.voted_no) return {texts::status_no, Tone::bad};
  if (self.learned_from != 0) return {fill(texts::status_learned, {{"peer", self.learned_from}})};
  if (phase == Phase::prepared) return {texts::status_yes};
  if (phase == Phase::blocked) return {self.has_asked ? texts::status_asked : texts::status_doubt};
  if (phase == Phase::aborted_alone) return {texts::status_alone};
  return {phase == Phase::committed ? texts::status_committed : texts::status_aborted};
}

}  // namespace microsims::two_phase_commit_sim
