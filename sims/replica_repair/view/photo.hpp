#pragma once
// Draws a photo, which stands for one row of a table.

#include "replica_repair/model/model.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::repair_scene {

/// A stack of shelves, one for each replica, so that copies of a photo line up in a column.
struct ShelfPlan {
  Box first;
  float pitch;
  cast::Point photos_size;  // of the whole row, which is in a shelf's bottom right corner
  float node_radius;

  Box shelf(NodeId node) const { return cast::moved(first, {0, pitch * static_cast<float>(node)}); }
  Box photo(NodeId node, std::uint32_t row) const;
};

/// Red for a wrong copy, green for one just repaired, and orange for a write that another replica missed.
cast::Color frame_of(const ReplicaRepair& album, NodeId node, std::uint32_t row);

/// Draws a replica's copy of a row: a photo, a tombstone, or an empty slot. Any color but idle gives
/// it a frame, and a good or bad one also a badge.
void draw_copy(cast::Board& board, const Box& box, std::uint32_t row,
               const distributed::RowCopy& copy, cast::Color color);

}  // namespace microsims::repair_scene
