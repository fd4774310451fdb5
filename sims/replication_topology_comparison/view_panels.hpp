#pragma once
// Three panels, side by side where there is room; on a narrow page the highlighted one below small ones of
// the others. Each has its clients' screens, five nodes with the bid that they hold, and the bid's fate.

#include "replication_topology_comparison/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

void draw_panels(Canvas& canvas, const Box& area, const ReplicationTopologyComparison& model);

}  // namespace microsims
