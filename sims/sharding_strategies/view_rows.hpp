#pragma once
// The rows on the shards of a side. Their boxes fill from below: squares as long as each can be seen, many as a
// level. Rows that change their shard are orange, travel, and keep an orange rim; those that are new are gold
// and come from the router.

#include <vector>

#include "sharding_strategies/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

/// Whether the box of a shard is high enough to keep a line free below its rows.
inline bool has_foot(const Box& shard) {
  return shard.height >= 84;
}

void draw_rows(const Canvas& canvas, const std::vector<Box>& boxes, ImVec2 router,
               const ShardingStrategies& model, int side);

}  // namespace microsims
