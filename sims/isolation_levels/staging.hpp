#pragma once
// The scene's layout and parts, for the story and the view to agree on.

#include "stage/model/staging.hpp"

namespace microsims::isolation_levels_sim {

enum class Layout { schedule };

enum class Part {
  snapshots,    ///< what each transaction's snapshot holds
  serial_order  ///< the equivalent serial order, or the cycle that rules one out
};

}  // namespace microsims::isolation_levels_sim
