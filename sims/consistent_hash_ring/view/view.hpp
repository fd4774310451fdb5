#pragma once

#include "consistent_hash_ring/model/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims::ring_sim {

class ConsistentHashRingView : public ViewOf<ConsistentHashRing> {
  void draw(Canvas& canvas, const Box& area, const ConsistentHashRing& model) override;
};

}  // namespace microsims::ring_sim
