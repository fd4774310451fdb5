#pragma once
// The part of simulation/protocol_base.hpp that keeps each node's memory and disk, and what it
// reports to the harness. A protocol doesn't use these types itself.

#include <cstdint>
#include <optional>

#include "network.hpp"

namespace distributed::simulation::node_state {

/// The Memory or Disk of a protocol that has none.
struct None {};

template <typename Memory, typename Disk>
struct State {
  Memory memory{};
  Disk written{};  ///< what the node sees on its disk
  Disk synced{};   ///< what a crash leaves there
  bool has_unsynced_writes = false;
};

/// Through this, the harness learns what a protocol uses, and crashes a node inside a handler.
struct Probe {
  bool has_read_clock = false;
  std::optional<NodeId> last_to_act;  ///< the node that last sent a message or set a timer
  /// Without a Recorder, these reveal a request that gets no reply.
  std::uint64_t requests = 0;  ///< messages from a client to a server
  std::uint64_t replies = 0;   ///< messages from a server to a client
  /// Counts down at each sync() before which a crash would leave a handler half done, and throws
  /// InterruptedSync on reaching 0. It is 0 unless the harness is there to catch that.
  std::uint32_t syncs_until_crash = 0;
};

/// It isn't a std::exception, so that a protocol's own error handling lets it through.
struct InterruptedSync {
  NodeId node;
};

}  // namespace distributed::simulation::node_state
