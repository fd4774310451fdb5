#pragma once
// The scene's wires, and the messages on them.

#include "consistency_levels/model/model.hpp"
#include "consistency_levels/view/plan.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::levels_scene {

/// Posts are orange, and replies teal.
constexpr cast::Color color_of(std::uint32_t key) {
  return key == 0 ? cast::Color::write : cast::Color::peer;
}

/// The node that a client has to reload from, if only one is offered.
std::optional<NodeId> pinned_node(const cast::Board& board, NodeId client);

void draw_network(cast::Board& board, const Plan& plan, const ConsistencyLevels& model);
/// Call this last, so that envelopes pass over the other pieces.
void draw_envelopes(cast::Board& board, const Plan& plan, const ConsistencyLevels& model);

}  // namespace microsims::levels_scene
