#pragma once

#include "replica_repair/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

/// Draws the Merkle tree with its root on the top edge of `box` and its leaves on the bottom edge.
/// The headings beside the root may extend to the sides of `heading`.
void draw_merkle_tree(const Canvas& canvas, const Box& box, const Box& heading,
                      const ReplicaRepair& model);

/// A scene with only the tree and its photos, in which the learner compares the hashes.
void draw_tree_search(Canvas& canvas, const Box& area, const ReplicaRepair& model);

}  // namespace microsims
