#pragma once
// The figure's tour: a fresh read, a stale one, and the R that fixes it. Then the reader crashes
// replicas until a write fails.

#include "quorum_calculator/narrator/situation.hpp"
#include "stage/model/status_line.hpp"

namespace microsims::quorum_sim {

/// Adds what to try next: a control, and a link or an invitation.
void add_next_step(StatusLine& line, Situation situation, const Run& run);

}  // namespace microsims::quorum_sim
