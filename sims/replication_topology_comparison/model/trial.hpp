#pragma once
// A trial is the test behind one row of the scorecard. It gives the three databases the same requests,
// the same links and an empty account, and its result is read from what they did.
//
// A crash or a new setting starts it again. A leader that is down has just crashed, so its failover counts.

#include <array>

#include "replication_topology_comparison/model/clusters.hpp"

namespace microsims {

/// In the order of the scorecard's rows.
enum class TrialKind : std::uint8_t { latency, reads, conflicts, geography };
inline constexpr std::array all_trials{TrialKind::latency, TrialKind::reads, TrialKind::conflicts,
                                       TrialKind::geography};

/// Whether its result is how long one write took.
constexpr bool is_timed(TrialKind kind) {
  return kind == TrialKind::latency || kind == TrialKind::geography;
}

void send_requests(TrialKind trial, Clusters& clusters);

/// What one database did in a trial, so far.
struct TrialResult {
  enum Ending : std::uint8_t {
    pending,
    no_leader,
    too_few_nodes,  // for a quorum, or for the nodes that a leader waits for
    answered,
    ordered,  // the deposits didn't conflict
    overwritten,
    merged,
    two_versions
  } ending = pending;
  Time latency = 0;  // of the first timed write, once it is acknowledged
  Time wait = 0;     // the same, or how long a pending write has taken so far
  int busiest = 0;   // how many reads the busiest node has served
  bool has_waited_for_failover = false;
  bool contradicts_rating = false;

  bool is_answered() const { return ending >= answered; }
  bool has_crossed_ocean() const { return latency >= 2 * World::ocean; }
  bool is_blocked() const { return ending == no_leader || ending == too_few_nodes; }
};

/// Indexed by Topology.
using TrialResults = std::array<TrialResult, 3>;

TrialResults results_of(TrialKind trial, const Clusters& clusters);
bool are_decided(const TrialResults& results);

}  // namespace microsims
