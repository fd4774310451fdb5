#pragma once
// Every situation that the status line can be in.

#include "quorum_calculator/model/model.hpp"

namespace microsims::quorum_sim {

enum class Situation {
  // Nothing has been written or read.
  opening,
  cluster_reset,

  // The last move changed the cluster or a setting.
  node_crashed,
  node_restarted,
  replicas_down,
  quorum_rule,
  w_changed_since_write,

  // A write.
  write_rejected,
  write_in_flight,
  write_before_stale_read,
  write_survived_crashes,
  write_failed_from_crashes,
  write_timed_out,
  write_failed,
  write_can_be_missed,
  write_delayed_to_the_rest,
  write_not_everywhere,
  write_everywhere,

  // Its delayed messages.
  delayed_write_dropped,
  delivered_to_crashed_node,
  delayed_writes_arriving,

  // A read.
  read_rejected,
  picking_replicas,
  read_in_flight,
  read_failed,
  stale_read,
  read_of_failed_write,
  read_of_unfinished_write,
  lucky_read,
  guaranteed_read,  // the end of the tour
  read_of_price_everywhere,
  read_with_nothing_newer,
  read_through_overlap,
};

/// What the narrator reads: a model, and its outcome.
struct Run {
  const QuorumCalculator& model;
  const Store& store = model.store();
  const Journal& journal = model.journal();
  const distributed::Quorum& quorum = model.quorum();
  Outcome outcome = model.outcome();
};

Situation situation_in(const Run& run);

/// Whether the last thing that happened was the end of a write.
bool has_just_written(const Run& run);

}  // namespace microsims::quorum_sim
