#pragma once
// The scene's layout and parts, for the story and the view to agree on.

#include "stage/model/staging.hpp"

namespace microsims::cap_scene {

enum class Layout { bank };

/// The meters show consistency and availability, unless `books` or `reads` replaces them.
enum class Part {
  overlap,     ///< the replicas in a read's majority, in its write's, and in both
  latency,     ///< a third meter
  no_restart,  ///< hides Restart, which would count against a budget of faults
  books,       ///< the cash that was paid, and what the bank deducted
  reads        ///< the last two reads, with their latencies
};

}  // namespace microsims::cap_scene
