#pragma once
// The figures under Experiments.

#include "read_replica_load/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::replica_experiments {

void draw_scaling(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model);
void draw_routings(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model);
void draw_retries(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model);

}  // namespace microsims::replica_experiments
