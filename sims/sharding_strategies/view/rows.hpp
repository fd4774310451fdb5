#pragma once
// Draws rows as tiles stacked on their shards and labeled with their shard key if there
// is room. Rows that move or are new are orange, and rows that match a query are blue.

#include <optional>
#include <vector>

#include "sharding_strategies/model/model.hpp"
#include "stage/cast/board.hpp"

namespace microsims::sharding_scene {

/// A blank tile that keeps its proportions at any size.
void draw_slab(cast::Board& board, const Box& box, cast::Color color, bool is_outlined = false);

class Stacks {
 public:
  /// `room` is divided evenly among `places` shards. If a row is `followed`, any row can be tapped.
  Stacks(cast::Board& board, const ShardingStrategies& model, int side, const Box& room, int places,
         std::optional<std::uint32_t> followed);

  const Box& room() const { return room_; }
  float pitch() const { return pitch_; }
  float x_of(int shard) const { return room_.x + pitch_ * (static_cast<float>(shard) - 0.5f); }
  /// Where the wire to a shard's stack ends.
  cast::Point top(int shard) const;

  /// New rows come from `router`.
  void draw(cast::Point router);
  std::optional<std::uint32_t> tapped_row() const { return tapped_; }

 private:
  void choose_grid();
  cast::Point slot(int shard, std::size_t index) const;
  std::string label_of(std::uint32_t row) const;
  void draw_row(std::uint32_t row, cast::Point at);
  void draw_bars() const;

  cast::Board& board_;
  const ShardingStrategies& model_;
  int side_;
  const distributed::ShardedTable& table_;
  Box room_;
  float pitch_;
  std::optional<std::uint32_t> followed_, tapped_;
  // Row counts by shard: before the last change, after it, and those that stayed.
  std::array<std::size_t, ShardingStrategies::most_shards + 1> had_{}, has_{}, kept_{};
  cast::Point cell_;
  std::size_t columns_ = 1;
  bool has_labels_ = false;
};

}  // namespace microsims::sharding_scene
