#pragma once
// The record of one read from one node: when the client sent it, and which write the node had
// applied when it answered.
//
//   const NodeRead& read = cluster.reads().back();
//   read.version;                        // the write that it read, 0 for none
//   read.latency();                      // how long the client waited
//   read.waited();                       // how long the node waited for the write the read needs

#include <cstdint>

#include "../simulation/simulation.hpp"
#include "statistics.hpp"

namespace distributed::replication {

using simulation::NodeId;
using simulation::Time;

struct NodeRead : ReadResult {
  NodeId node = 0;
  std::uint32_t needs = 0;  ///< the write that the node must apply before answering; 0 for none
  Time patience = simulation::never;  ///< the longest that the node waits for `needs`
  Time arrived_at = simulation::never;
  Time served_at = simulation::never;
  Time discarded_at = simulation::never;  ///< when the node crashed while the read waited there
  bool satisfied = false;  ///< whether the node had applied the write that the read needs

  /// How long the read waited at the node for the write it needs; `never` if it is still waiting.
  Time waited() const {
    return served_at == simulation::never ? simulation::never : served_at - arrived_at;
  }
};

}  // namespace distributed::replication
