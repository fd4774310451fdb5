#pragma once
// The write latency that the experiments chart, which needs no write to have been made.

#include "replication_topology_comparison/model/clusters.hpp"

namespace microsims {

/// In milliseconds, with all nodes up. For leaderless, it is the mean over all sets of nodes that a
/// write can be sent to.
double mean_write_latency(const World& world, const Rules& rules, Topology topology);

}  // namespace microsims
