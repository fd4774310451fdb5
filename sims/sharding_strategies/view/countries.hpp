#pragma once

#include "sharding_strategies/model/model.hpp"
#include "stage/cast/board.hpp"

namespace microsims::sharding_scene {

/// Geographic shards as stacks of countries, which the learner can move from one shard to another.
void draw_countries(cast::Board& board, const ShardingStrategies& model, const Box& room,
                    std::span<const Box> tokens);

}  // namespace microsims::sharding_scene
