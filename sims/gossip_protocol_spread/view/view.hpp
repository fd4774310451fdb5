#pragma once

#include "gossip_protocol_spread/model/model.hpp"
#include "gossip_protocol_spread/view/grid.hpp"
#include "stage/draw/view.hpp"

namespace microsims::gossip_sim {

class GossipProtocolSpreadView : public ViewOf<GossipProtocolSpread> {
  void draw(Canvas& canvas, const Box& area, const GossipProtocolSpread& model) override;

  Grid grid_;
};

}  // namespace microsims::gossip_sim
