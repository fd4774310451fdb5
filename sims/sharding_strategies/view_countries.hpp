#pragma once

#include "sharding_strategies/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

/// Geographic shards as stacks of countries, which the learner can drag from one shard to another.
void draw_countries(Canvas& canvas, const Box& area, const ShardingStrategies& model);

}  // namespace microsims
