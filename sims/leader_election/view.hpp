#pragma once
// The nodes in a ring, each with its patience and the orders that it has. Beside them, or above them on a
// phone: the shop whose orders these are, and the count of the ballots.

#include "leader_election/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class LeaderElectionView : public ViewOf<LeaderElection> {
  void draw(Canvas& canvas, const Box& area, const LeaderElection& model) override;
};

}  // namespace microsims
