#pragma once
// The scene: the acceptors between the two proposers, and a ticket for each chosen passenger.

#include "paxos/model/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims::paxos_sim {

class PaxosView : public ViewOf<Paxos> {
 protected:
  void draw(Canvas& canvas, const Box& area, const Paxos& model) override;
};

}  // namespace microsims::paxos_sim
