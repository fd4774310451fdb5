#pragma once
// The scene: a router above the shards, each of which carries a stack of its rows.

#include "sharding_strategies/model/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class ShardingStrategiesView : public ViewOf<ShardingStrategies> {
 protected:
  void draw(Canvas& canvas, const Box& area, const ShardingStrategies& model) override;

 private:
  // The row that the learner has chosen to follow: on the ring, and under hash % N.
  std::optional<std::uint32_t> picked_rows_[2];
};

}  // namespace microsims
