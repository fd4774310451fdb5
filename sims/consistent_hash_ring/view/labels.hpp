#pragma once
// The histogram's longer labels.

#include <string>

#include "consistent_hash_ring/model/model.hpp"

namespace microsims::ring_sim {

/// The label of the load limit, or empty.
std::string capacity_text(const ConsistentHashRing& model);
std::string node_tooltip(const ConsistentHashRing& model, NodeId node);

}  // namespace microsims::ring_sim
