#pragma once
// The short texts in the scene, some of which a screen reader gets too.

#include "two_phase_commit/model.hpp"

namespace microsims::two_phase_commit_sim {

/// "$50 missing", "$50 extra", "Transfer lost" or nothing.
std::string discrepancy(const TwoPhaseCommit& bank);
/// How many shards have voted yes (phase 1), or have been told the decision (phase 2).
std::string tally(const TwoPhaseCommit& bank, int phase);

struct Remark {
  std::string words;
  Tone tone{};
};
/// Why the coordinator's log says what it does, or who still can't see it.
Remark log_remark(const TwoPhaseCommit& bank);
Remark shard_status(const TwoPhaseCommit& bank, NodeId shard);

}  // namespace microsims::two_phase_commit_sim
