#pragma once
// The scene's layouts and parts, for the story and the view to agree on.

#include <cstdint>

#include "stage/model/staging.hpp"

namespace microsims::gossip_sim {

enum class Layout {
  simulation,  ///< the specified sim: the cluster, the counter and the chart
  close_up,    ///< the cluster by itself
  growth,      ///< a crowd and its chart
  race,        ///< a broadcast and gossip, side by side
  budget       ///< a crowd, and what its rounds have cost
};

enum class Part {
  details,    ///< the source, who told whom, and a DOWN label that can be moved
  picks,      ///< chips for choosing the node that notices, and its peers
  tally,      ///< how many messages brought news
  source,     ///< a label that moves the node that starts
  secret,     ///< the node that mustn't find out, and the cuts that are left
  holdout,    ///< a label on the last node to hear
  long_axis,  ///< until the run starts, the chart has room for every answer to the prediction
  fanouts     ///< a stepper for the fanout, and a curve for each one
};

/// The node that the secret puzzle keeps the news from.
constexpr std::uint32_t guarded_node = 5;  // Node 6

}  // namespace microsims::gossip_sim
