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
  failed_over,
  failover_lacks_majority,
  nodes_down,
  no_write_yet,
  // A write in flight
  write_flowing,
  messages_in_flight,
  anti_entropy_running,
  copies_held,
  // A write that was acknowledged
  answered_as_usual,
  answered_after_copies,
  answered_with_nodes_down,
  answered_with_orphans,
  answered_after_failover,
  // One that wasn't
  too_few_nodes_up,
  reached_no_leader,
  waiting_for_crashed_replica,
  unanswered,
  // One that is gone
  write_stranded,
  lost_in_failover,
  lost_unacknowledged,
  // Concurrent writes
  applied_in_turn,
  conflict_open,
  conflict_overwritten,
  leaders_overlapped,
  conflict_merged,
  conflict_counted_twice,
  conflict_resolved,
  // A trial
  trial_running,
  trial_without_leaders,
  trial_blocked,
  trial_stalled,
  trial_contradicts_rating,
  trial_confirms_ratings,
  // A crash drill
  drill_starting,
  drill_acknowledged,
  drill_lost,
  drill_survived,
  drill_writing_again,
  drill_continued,
};

Situation situation_of(const ReplicationTopologyComparison& model);

}  // namespace microsims::topology_sim
