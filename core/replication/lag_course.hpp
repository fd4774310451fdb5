#pragma once
// The lag of a replica over time, as its monitoring would show it.
//
//   lag_course(cluster, 2, from, cluster.now(), 100);     // 101 samples of the lag, in seconds
//
//   lag  ./|  /|        The age of the oldest write that the replica's readers do not see yet. It
//        / | / |        rises with time and falls when writes are applied.

#include <vector>

#include "single_leader.hpp"

namespace distributed::replication {

/// The node's lag in seconds at `steps` + 1 evenly spaced instants, from `from` to `to`. `to` must
/// not be after cluster.now(). Only writes in the current leader's log count, not those that a
/// failover discarded. Throws std::invalid_argument unless steps >= 1 and 0 <= from <= to,
/// and std::out_of_range if there is no such node.
std::vector<double> lag_course(const SingleLeader& cluster, NodeId node, Time from, Time to,
                               int steps);

}  // namespace distributed::replication
