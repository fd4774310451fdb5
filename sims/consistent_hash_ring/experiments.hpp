#pragma once
// The figures under Experiments.

#include "consistent_hash_ring/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::ring_sim {

/// The share of keys that each partitioning scheme moves in the last join or removal.
void draw_methods(const Canvas& canvas, const Box& box, const ConsistentHashRing& model);
/// The spread of the load against the number of virtual nodes, measured and expected.
void draw_evenness(const Canvas& canvas, const Box& box, const ConsistentHashRing& model);

}  // namespace microsims::ring_sim
