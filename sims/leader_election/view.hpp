#pragma once
// The scene: a ring of nodes with their timers and logs, and a table of who voted for whom. The table
// is beside the ring, or below it on a phone.

#include <string>

#include "leader_election/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class LeaderElectionView : public ViewOf<LeaderElection> {
  void draw(Canvas& canvas, const Box& area, const LeaderElection& model) override;
};

/// "N3", for where "Node 3" doesn't fit.
std::string short_node_name(NodeId node);

void draw_election_cluster(Canvas& canvas, const Box& box, const LeaderElection& model);
/// One row for each node, with its log and the moves that it can make.
void draw_logs_by_hand(Canvas& canvas, const Box& area, const LeaderElection& model);
/// Raft's recent votes, or Bully's message counts.
void draw_election_table(const Canvas& canvas, const Box& box, const LeaderElection& model);

}  // namespace microsims
