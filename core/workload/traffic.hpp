#pragma once
// Infers from a run's messages when a node takes over as leader, without knowing the protocol.
//
// It assumes that the type of message sent most often between nodes is a leader's heartbeat. A node
// takes over when it starts sending that type after a silence. In a design without leaders, the
// same test finds the node that starts to coordinate a request, which is an equally good moment for
// a fault.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "run.hpp"

namespace distributed::workload {

/// What earlier runs have shown about a program's messages.
class TrafficProfile {
 public:
  void learn(const Run& run);

  /// The message type that is probably the leader's heartbeat. Empty if the nodes have sent each
  /// other nothing.
  const std::string& heartbeat() const { return heartbeat_; }
  /// The minimum gap between a node's messages of one type for the later message to count as an
  /// onset (see Onsets).
  Time silence() const { return silence_; }

 private:
  struct Counts {
    std::uint64_t weight = 0, gaps = 0;
    Time total_gap = 0;  // the sum of the intervals between unprompted sends of this type
  };

  std::map<std::string, Counts, std::less<>> types_;
  std::string heartbeat_;
  Time silence_ = simulation::milliseconds(300);
};

/// Detects onsets: moments when a node starts sending a message type after a silence. Pass see()
/// the messages of one run, in order.
class Onsets {
 public:
  enum Kind : std::uint8_t {
    none,       ///< not between nodes, or neither an onset nor a heartbeat
    heartbeat,  ///< a heartbeat from a node that was already sending them
    takeover,
    other,  ///< a node starts sending a type other than the heartbeat
  };

  /// `profile` must outlive this object.
  Onsets(const TrafficProfile& profile, std::uint32_t nodes) : profile_(profile), nodes_(nodes) {}

  Kind see(const Message& message);

 private:
  const TrafficProfile& profile_;
  std::uint32_t nodes_;
  std::map<std::string, std::vector<Time>, std::less<>> last_sent_;  // by type and node
};

}  // namespace distributed::workload
