#pragma once
// The part of the scene that every layout has: the replicas, their wires and the messages on them.

#include "quorum_calculator/model.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::quorum_scene {

/// Where things are, from the top down.
struct Shelf {
  cast::Point writer;  // where the write's wires start
  float envelopes, replicas, radius;
  float read_lane;
};

/// `reader` is where the read's wires end.
void draw_replicas(cast::Board& board, const QuorumCalculator& model, const Shelf& shelf,
                   cast::Point reader);

}  // namespace microsims::quorum_scene
