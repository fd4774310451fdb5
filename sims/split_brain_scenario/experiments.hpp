#pragma once
// The table under Experiments.

#include "split_brain_scenario/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::split_brain {

/// How each failover policy handles the chosen partition.
void compare_policies(const Canvas& canvas, const Box& box, const SplitBrainScenario& model);

}  // namespace microsims::split_brain
