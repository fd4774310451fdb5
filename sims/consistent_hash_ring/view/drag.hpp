#pragma once
// Dragging a node to a position on the ring.

#include "consistent_hash_ring/view/dial.hpp"

namespace microsims::ring_sim {

struct TokenDrag {
  cast::Point at;          // where to draw the node
  bool is_lifted = false;  // it is being dragged, or waits for a spot
  bool is_dragged = false;
  std::optional<int> degrees;  // where it would land
  std::vector<int> spots;      // where a tap can put it, in degrees
};

/// Makes one of a node's tokens movable from `home`, and circles its spots while it is lifted. The
/// caller draws the token, because the ring below it shows what the move would do.
TokenDrag drag_token(cast::Board& board, const ConsistentHashRing& model, const Dial& dial,
                     NodeId node, unsigned token, cast::Point home);

}  // namespace microsims::ring_sim
