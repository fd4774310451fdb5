#pragma once
// The part of simulation/protocol_base.hpp that keeps each node's memory and disk, and what it
// reports to the harness. A protocol doesn't use these types itself.

#include <cstdint>
#include <optional>
#include <vector>

#include "../random/generator.hpp"
#include "network.hpp"

namespace distributed::simulation::node_state {

/// The Memory or Disk of a protocol that has none.
struct None {};

/// A node's calls of write_disk() since its last sync.
struct Unsynced {
  std::uint64_t writes = 0;
  std::uint64_t before_tear = 0;  ///< how many of them State::torn has; 0 if it is empty
};

template <typename Memory, typename Disk>
struct State {
  Memory memory{};
  Disk written{};              ///< what the node sees on its disk
  Disk synced{};               ///< what a crash leaves there
  std::optional<Disk> torn{};  ///< `written` as it was between two of the unsynced writes
  Unsynced unsynced{};
};

/// Running totals of what a node has done.
struct Counts {
  std::uint64_t syncs = 0;
  std::uint64_t replies = 0;  ///< messages that servers have sent to this client
};

/// Through this, the harness learns what a protocol uses, and crashes a node inside a handler.
struct Probe {
  bool has_read_clock = false;
  std::optional<NodeId> last_to_act;  ///< the node that last sent a message or set a timer
  std::uint64_t requests = 0;         ///< messages from a client to a server
  std::vector<Counts> counts;         ///< by node
  /// Counts down at each sync() in which a crash would leave a handler half done, and throws
  /// InterruptedSync on reaching 0. It is 0 unless the harness is there to catch that.
  std::uint32_t syncs_until_crash = 0;
  NodeId first_spared = 0;  ///< the syncs of the nodes from this one on don't count
  /// The value of events_handled() when a handler last sent a message or synced.
  std::optional<std::uint64_t> last_event_with_effect;
  /// Chooses where writes tear. Without it, State::torn stays empty, which saves the copies.
  std::optional<Generator> tears;
};

/// It isn't a std::exception, so that a protocol's own error handling lets it through.
struct InterruptedSync {
  NodeId node;
};

}  // namespace distributed::simulation::node_state
