#pragma once
// The rows on the shards of a side. Their boxes fill from below: squares with the users' initials as long as each
// can be seen, many as a level. Rows that must move turn orange, rise above those that stay, and fly over the
// boxes; new ones come from the router.

#include <vector>

#include "sharding_strategies/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

/// The lower edge of a shard's box, which has its number and no rows.
constexpr float foot_height = 23;

/// The colour of a row that stays where it is.
Hue row_hue(const Theme& theme);

/// `boxes` are those of shard 1, 2, ... Returns whether the squares are large enough for initials.
bool draw_rows(const Canvas& canvas, const std::vector<Box>& boxes, ImVec2 router,
               const ShardingStrategies& model, int side);

}  // namespace microsims
