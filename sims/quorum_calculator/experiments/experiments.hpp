#pragma once
// The figures under Experiments.

#include "quorum_calculator/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::quorum_sim {

/// The chance of a stale read for each R.
void draw_staleness(const Canvas& canvas, const Box& box, const QuorumCalculator& model);
/// The share of fresh reads over the time since a write, from the WARS model.
void draw_freshness(const Canvas& canvas, const Box& box, const QuorumCalculator& model);
void draw_availability(const Canvas& canvas, const Box& box, const QuorumCalculator& model);
void show_outage(const Canvas& canvas, const Box& box, const QuorumCalculator& model);

/// A write during an outage, a read after it, and a read after the replicas have caught up.
Table outage_table(distributed::QuorumKind kind);

}  // namespace microsims::quorum_sim
