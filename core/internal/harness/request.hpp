#pragma once
// Tells a client's request from the test's other operations, and whether it has succeeded.

#include <cstddef>
#include <cstdint>

#include "plan.hpp"

namespace distributed::simulation {

/// Running totals. Their growth during an operation shows what it did.
struct Activity {
  std::size_t calls = 0;  ///< in the Recorder
  node_state::Probe probe;
  std::uint64_t faults = 0;  ///< crashes, cut links and paused nodes
};

Activity activity_of(TestedCluster& cluster);

/// How long a request may take before it is tried again.
inline Time a_while(const HarnessOptions& options) {
  return 100 * options.pace;
}

/// One call of an operation.
struct Request {
  /// What shows that it has succeeded.
  enum class Evidence : std::uint8_t {
    none,      ///< it wasn't a request
    property,  ///< the one that the test gave with the operation
    recorder,  ///< each call that it recorded has an answer
    reply,     ///< a server has sent a message to its client since
  };

  Evidence evidence(const ProtocolTest& test) const;
  bool has_succeeded(const ProtocolTest& test, TestedCluster& cluster) const;
  /// The node that sent a message or set a timer in the call, if it is a ProtocolBase.
  std::optional<NodeId> client() const { return after.probe.last_to_act; }
  bool has_injected_fault() const { return after.faults != before.faults; }

  Step step;
  Activity before;
  Activity after;
};

}  // namespace distributed::simulation
