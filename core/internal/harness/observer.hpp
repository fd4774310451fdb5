#pragma once
// Tells what each node has just done, from nothing but the messages in flight and the syncs.

#include <array>
#include <cstdint>
#include <vector>

#include "../../simulation/random_runs.hpp"

namespace distributed::simulation {

/// What one node did at one instant.
struct Act {
  /// The examples are from Raft.
  enum Cue : std::uint8_t {
    spreads = 1,    ///< it heard from a server and told another, as a new leader does
    forwards = 2,   ///< it passed a client's request on to a server
    completes = 4,  ///< it answered a client that it hadn't just heard from, as after a commit
    replies = 8,    ///< it answered a node that it had just heard from
    is_new = 16,    ///< it sent a kind of message that it hasn't sent lately, as a candidate does
    syncs = 32,
    asks = 64,  ///< it is a client, and began a request
    any = 127
  };

  NodeId node = 0;
  unsigned cues = 0;
  bool has_heard = false;  ///< whether a message caused it, and not a timer or an operation
};

class Observer {
 public:
  enum class After : std::uint8_t { instant, step };

  explicit Observer(TestedCluster& cluster);

  /// Finds what has happened since the last call.
  void look(After after);

  /// Whether clients have asked several servers at once, and no server has written to another.
  bool do_clients_coordinate() const { return has_client_broadcast_ && !have_servers_talked_; }
  const std::vector<Act>& acts() const { return acts_; }
  /// The new messages in the order sent, with the lost ones but without copies.
  const std::vector<Envelope>& sent() const { return sent_; }

 private:
  struct Watched {
    std::uint64_t syncs = 0;
    std::uint32_t crashes = 0;
    std::array<std::uint64_t, 8> kinds{};  // a bit for each kind sent in its last acts
    std::size_t acts = 0;
  };

  Act act_of(NodeId node, After after);
  bool has_heard(NodeId node, NodeId first_sender, NodeId last_sender) const;

  TestedCluster& cluster_;
  std::vector<Watched> nodes_;
  std::vector<Envelope> in_flight_;
  std::vector<Envelope> arrived_;
  std::vector<Envelope> sent_;
  std::vector<Act> acts_;
  MessageId last_seen_ = 0;
  bool has_client_broadcast_ = false;
  bool have_servers_talked_ = false;
};

}  // namespace distributed::simulation
