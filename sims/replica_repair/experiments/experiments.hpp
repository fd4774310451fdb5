#pragma once
// The figures under Experiments.

#include "replica_repair/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::repair_experiments {

void draw_tree_cost(const Canvas& canvas, const Box& box, const ReplicaRepair& model);
void draw_read_coverage(const Canvas& canvas, const Box& box, const ReplicaRepair& model);
void draw_tombstones(const Canvas& canvas, const Box& box, const ReplicaRepair& model);

}  // namespace microsims::repair_experiments
