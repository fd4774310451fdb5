#pragma once
// The scene's layouts and parts, for the story and the view to agree on.

#include "stage/model/staging.hpp"

namespace microsims::quorum_sim {

enum class Layout {
  calculator,    ///< the specified sim: two clients, and the figures that follow from N, W and R
  office,        ///< Dev writes a price
  cafe,          ///< Dev writes a price, and customers read it
  design,        ///< the café, with room for N, W and R and for how they fare against crashes
  two_customers  ///< the café with three replicas, and a price for each customer to aim at
};

enum class Part {
  prices,    ///< on the replicas
  draft,     ///< envelopes for a write that the first delivery will send
  steppers,  ///< for N, W and R
  bars,      ///< how much the quorums must overlap
  guarantee  ///< the caption of the bars gives the verdict instead of the overlap
};

}  // namespace microsims::quorum_sim
