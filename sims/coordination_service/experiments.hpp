#pragma once
// The charts and the table under Experiments.

#include "coordination_service/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

void draw_lease_experiment(const Canvas& canvas, const Box& box, const CoordinationService& model);
void draw_herd_experiment(const Canvas& canvas, const Box& box, const CoordinationService& model);

}  // namespace microsims
