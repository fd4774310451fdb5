#pragma once
// The answers to the questions under Experiments.

#include "leader_election/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::election_sim {

void draw_flapping(const Canvas& canvas, const Box& box, const LeaderElection& model);
void draw_failover(const Canvas& canvas, const Box& box, const LeaderElection& model);

}  // namespace microsims::election_sim
