#pragma once
// What the figure (view.cpp) and the story's café (cafe.cpp) are made of.

#include "quorum_calculator/model/model.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::quorum_sim {

/// A row of replicas, and the points that their wires lead to.
struct Shelf {
  cast::Point writer, reader;
  float y, radius;
};

/// The replicas, their wires and the messages on them.
void draw_replicas(cast::Board& board, const QuorumCalculator& model, const Outcome& outcome,
                   const Shelf& shelf);

/// A row of N cells each for W, N and R. The two quorums are pushed to opposite ends, which shows the least
/// that they can overlap. In the figure, crashes use up the cells that each quorum can spare.
void draw_quorums(cast::Board& board, const Outcome& outcome, Box box, bool has_bars);

inline cast::Color verdict_color(const Outcome& outcome) {
  return outcome.quorum.consistent() ? cast::Color::good : cast::Color::bad;
}

void draw_cafe(cast::Board& board, const QuorumCalculator& model, const Outcome& outcome);

}  // namespace microsims::quorum_sim
