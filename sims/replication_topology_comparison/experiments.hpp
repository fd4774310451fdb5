#pragma once
// The answers under Experiments.

#include "replication_topology_comparison/model/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims::topology_sim {

void explain_quorums(const Canvas& canvas, const Box& box,
                     const ReplicationTopologyComparison& model);
void explain_ratings(const Canvas& canvas, const Box& box,
                     const ReplicationTopologyComparison& model);

}  // namespace microsims::topology_sim
