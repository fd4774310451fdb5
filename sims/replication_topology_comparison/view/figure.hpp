#pragma once
// The parts of the figure. The story's race has its panels too.

#include "replication_topology_comparison/view/diagram.hpp"

namespace microsims::topology_scene {

struct PanelPlan {
  float gap, margin;    // between panels, and between a panel's side and its outer nodes
  float radius, radii;  // the nodes shrink if they get less than `radii` times `radius` of height
  float least_radius;
  float shoulder = 1;       // how far down a region's outer replicas sit, from 0 to 1
  float regions_scale = 1;  // of the nodes, to leave room for the ocean
  float neck = 0;           // how far apart the wires to the lower peers run; 0 for straight wires
  cast::Size title;
  cast::Stretch foot;  // the room for a result, in ems
};

/// The third of `all` that belongs to a topology.
inline Box third_of(const Box& all, Topology topology, float gap) {
  const float pitch = (all.width + gap) / 3;
  return {all.x + pitch * static_cast<float>(topology), all.y, pitch - gap, all.height};
}

/// Draws the three panels side by side.
void draw_panels(cast::Board& board, const ReplicationTopologyComparison& model, const Box& area);
/// `pulse` counts the pulses of its arrows so far, and is 0 while they rest.
void draw_panel(cast::Board& board, const ReplicationTopologyComparison& model, Topology topology,
                const PanelPlan& plan, const Box& box, float pulse);

/// Each of these draws at the bottom of `area`, and removes that part from it.
void draw_scorecard(cast::Board& board, const ReplicationTopologyComparison& model, Box& area);
void draw_trial_switch(cast::Board& board, const ReplicationTopologyComparison& model, Box& area);

}  // namespace microsims::topology_scene
