#pragma once
// The sim as its tests play it.

#include "../play.hpp"
#include "replication_topology_comparison/model/model.hpp"

inline const microsims::Sim played_comparison =
    play::sim_of_model<microsims::ReplicationTopologyComparison>("replication-topology-comparison");
