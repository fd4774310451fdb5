#pragma once
// The answers under Experiments.

#include "isolation_levels/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::isolation_levels_sim {

/// A table of how many schedules have an anomaly, for each scenario and level.
void answer_levels(Canvas& canvas, const Box& box, const IsolationLevels& model);
/// The schedule as a script for PostgreSQL.
void answer_sql(Canvas& canvas, const Box& box, const IsolationLevels& model);

}  // namespace microsims::isolation_levels_sim
