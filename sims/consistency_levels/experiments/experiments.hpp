#pragma once
// The figures in the Experiments tab.

#include "consistency_levels/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::consistency_experiments {

/// Each level's latency, and whether it stays available during a partition.
void draw_cost(const Canvas& canvas, const Box& box, const ConsistencyLevels& model);
/// What each guarantee means, and which levels provide it.
void explain_guarantees(const Canvas& canvas, const Box& box, const ConsistencyLevels& model);
/// A history that the user can edit, and the consistency models that it satisfies.
void draw_draft(Canvas& canvas, const Box& box, const ConsistencyLevels& model);
/// The scores that each guarantee allows in Doug Terry's baseball example.
void draw_baseball(const Canvas& canvas, const Box& box, const ConsistencyLevels& model);

}  // namespace microsims::consistency_experiments
