#pragma once
// The words that the scene, the story and the experiments show.

#include "sharding_strategies/model/model.hpp"

namespace microsims::sharding_sim {

/// "hash sharding"
Text by_strategy(const ShardingStrategies& model, int side);
/// "hash(ID) % 4"
std::string rule(const ShardingStrategies& model, int side = 0);
/// "Rows moved: 12 of 60", counting the rows that have arrived.
std::string counter(const ShardingStrategies& model);
std::string row_tooltip(const ShardingStrategies& model, std::uint32_t row, int side = 0);
std::string shard_tooltip(const ShardingStrategies& model, int shard, std::size_t rows,
                          int side = 0);
/// How well the shard key spreads the load under the selected strategy.
std::string key_assessment(const ShardingStrategies& model);
/// The side must have a hot spot.
std::string hot_spot_news(const ShardingStrategies& model, int side);

/// What the last action cost a side, or how it went wrong.
struct Outcome {
  std::string words, brief;
  Tone tone{};
};
Outcome outcome(const ShardingStrategies& model, int side);

}  // namespace microsims::sharding_sim
