#pragma once
// The answers to the questions under Experiments.

#include "sharding_strategies/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::sharding_sim {

void draw_methods(const Canvas& canvas, const Box& box, const ShardingStrategies& model);
void draw_keys(const Canvas& canvas, const Box& box, const ShardingStrategies& model);
void draw_fan_out(const Canvas& canvas, const Box& box, const ShardingStrategies& model);
void explain_lookups(const Canvas& canvas, const Box& box, const ShardingStrategies& model);

}  // namespace microsims::sharding_sim
