#pragma once
// What the status line is about. Outside a trial, that is mostly the highlighted topology's last write.

#include "replication_topology_comparison/model/model.hpp"

namespace microsims::topology_sim {

enum class Situation {
  opening,
  run_full,
  started_over,
  deposit_rejected,
  all_down,
  cable_cut,
  failing_over,
  failover_lacks_majority,
  nodes_down,
  no_write_yet,
  // A write in flight
  write_flowing,
  messages_in_flight,
  anti_entropy_running,
  copies_held,
  // A write that was acknowledged
  single_leader_answered,
  multi_leader_answered,
  quorum_answered,
  quorum_answered_and_synced,
  answered_with_nodes_down,
  answered_with_orphans,
  answered_after_failover,
  // One that wasn't
  too_few_nodes_up,
  too_few_acks,
  reached_no_leader,
  waiting_for_crashed_replica,
  unanswered,
  // One that is gone
  write_stranded,
  lost_in_failover,
  lost_unacknowledged,
  three_fates,
  // Concurrent writes
  applied_in_turn,
  conflict_open,
  conflict_overwritten,
  leaders_overlapped,
  conflict_merged,
  conflict_resolved,
  // A trial
  trial_running,
  trial_found_conflict,
  trial_failing_over,
  trial_lost_write,
  trial_stranded_write,
  trial_stranded_on_leader,
  trial_stranded_on_replica,
  trial_without_leaders,
  trial_blocked,
  trial_stalled,
  trial_quorum_retried,
  trial_failed_over_late,
  trial_survived_crash,
  trial_node_restarted,
  trial_overwritten_despite_crash,
  trial_contradicts_rating,
  trial_confirms_ratings,
  dare_open,
  dare_won,
  dare_missed,
};

/// The node that the last move crashed or restarted, not counting a choice of topology.
std::optional<NodeId> last_toggled_node(const ReplicationTopologyComparison& model);

Situation situation_of(const ReplicationTopologyComparison& model);

}  // namespace microsims::topology_sim
