#pragma once

#include "paxos/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::paxos_sim {

/// How soon duels end, with and without random backoff.
void draw_duels(Canvas& canvas, const Box& box, const Paxos& model);

}  // namespace microsims::paxos_sim
