#pragma once
// What the figure (view.cpp) and the story's café (cafe.cpp) are made of.

#include <optional>

#include "quorum_calculator/model/model.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::quorum_sim {

/// A row of replicas, and the points that their wires lead to.
struct Shelf {
  cast::Point writer, reader;
  float y, radius;
  int fewest_seats = 5;  // a shorter row is spaced like one of this many
  /// Where a waiting write has its Deliver chip, if there is room. The figure has none.
  std::optional<cast::Side> deliver_side{};
};

/// The replicas, their wires and the messages on them.
void draw_replicas(cast::Board& board, const QuorumCalculator& model, const Outcome& outcome,
                   const Shelf& shelf);

/// A row each for W, N and R. After a write, their columns are the scene's replicas. Otherwise, the quorums
/// are bars at opposite ends, which shows the least that they can overlap and the crashes that they can take.
void draw_quorums(cast::Board& board, const Outcome& outcome, Box box);

/// A rejected read takes the place of the one before it, which is then no longer drawn.
inline bool shows_read(const Outcome& outcome) {
  return outcome.read != Progress::rejected;
}

cast::Color color_of(const Outcome& outcome, int node);

inline cast::Color verdict_color(const Outcome& outcome) {
  return outcome.quorum.consistent() ? cast::Color::good : cast::Color::bad;
}

void draw_cafe(cast::Board& board, const QuorumCalculator& model, const Outcome& outcome);

}  // namespace microsims::quorum_sim
