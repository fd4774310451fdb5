#pragma once
// The scene's three layouts. See staging.hpp.

#include "replication_topology_comparison/model/model.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::topology_scene {

namespace texts = replication_topology_comparison_texts;

void draw_comparison(cast::Board& board, const ReplicationTopologyComparison& model);
void draw_bank(cast::Board& board, const ReplicationTopologyComparison& model);
/// The bank's topology and conflict resolution, as chips that each have a line of explanation.
void draw_design(cast::Board& board, const ReplicationTopologyComparison& model);
void draw_race(cast::Board& board, const ReplicationTopologyComparison& model);

}  // namespace microsims::topology_scene
