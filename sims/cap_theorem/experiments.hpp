#pragma once
// The figures under Experiments.

#include "cap_theorem/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::cap_experiments {

/// The latency and the stale reads of both modes, without a partition.
void draw_trade_off(const Canvas& canvas, const Box& box, const CapTheorem& model);
/// Misordered writes against commit wait.
void draw_commit_wait(const Canvas& canvas, const Box& box, const CapTheorem& model);
/// The PACELC classes of real systems.
void explain_systems(const Canvas& canvas, const Box& box, const CapTheorem& model);
/// The result of a read at site B under each type of partition.
void explain_partitions(const Canvas& canvas, const Box& box, const CapTheorem& model);

}  // namespace microsims::cap_experiments
