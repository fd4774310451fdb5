#pragma once
// The replicas' Merkle trees, with the outcome of each comparison.

#include "replica_repair/model/model.hpp"
#include "replica_repair/view/photo.hpp"

namespace microsims::repair_scene {

struct TreePlan {
  cast::Side side = cast::Side::above;  // of the shelf
  float gap = 0;                        // from the shelf to the centers of the leaves
  float level_height = 0;
  cast::Point hash_size{};
};

/// Draws what anti-entropy found, as one tree of = and ≠ above the first shelf.
void draw_comparison(cast::Board& board, const ReplicaRepair& album, const ShelfPlan& shelves,
                     const TreePlan& plan);

/// Draws Layout::search.
void draw_tree_search(cast::Board& board, const ReplicaRepair& album);

}  // namespace microsims::repair_scene
