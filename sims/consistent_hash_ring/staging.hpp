#pragma once
// The scene's layouts and parts, for the story and the view to agree on.

#include "stage/model/staging.hpp"

namespace microsims::ring_sim {

enum class Layout {
  specified,  ///< the ring around its counter, and the histogram below it
  alone,      ///< only the ring, as large as the board allows
  with_load,  ///< the ring and its histogram
  buckets     ///< no ring: the keys are placed by hash % N
};

enum class Part {
  lookup,       ///< a key whose owner is to be picked, on a ring whose arcs are gray
  rule,         ///< colors those arcs, and says why the key belongs to its owner
  newcomer,     ///< the changed node's keys count as migrated, however often it has been moved
  movable,      ///< the nodes on the ring can be dragged
  positions,    ///< the hub says how many positions each node has
  split,        ///< the chip that adds virtual nodes
  failure,      ///< a removed node has crashed, not retired
  balancing,    ///< the lines, chips and swaps of balancing.hpp
  limit_three,  ///< the most keys that a node may store
  limit_four
};

constexpr int even_share = 3, most_keys = 4;  // what the two limits stand for

}  // namespace microsims::ring_sim
