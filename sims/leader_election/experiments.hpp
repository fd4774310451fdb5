#pragma once
// The answers to the questions under Experiments.

#include "leader_election/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::election_sim {

void draw_flapping(const Canvas& canvas, const Box& box, const LeaderElection& model);
void compare_partitions(const Canvas& canvas, const Box& box, const LeaderElection& model);
void explain_failed_elections(const Canvas& canvas, const Box& box, const LeaderElection& model);
void draw_failover(const Canvas& canvas, const Box& box, const LeaderElection& model);
void draw_bully_cost(const Canvas& canvas, const Box& box, const LeaderElection& model);
void explain_promises(const Canvas& canvas, const Box& box, const LeaderElection& model);

}  // namespace microsims::election_sim
