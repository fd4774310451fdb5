#pragma once
// The table and the experiments in sentences, for screen readers.

#include "sharding_strategies/model/model.hpp"

namespace microsims::sharding_sim {

std::string describe(const ShardingStrategies& model);
std::string describe_experiments(const ShardingStrategies& model);

}  // namespace microsims::sharding_sim
