#pragma once
// Multi-leader replication: several nodes accept writes without coordinating. Version vectors
// detect concurrent writes, which are conflicts.
//
//   MultiLeaderOptions options;              // five nodes, nodes 0 and 2 lead
//   MultiLeader cluster(options, Generator{42});
//   cluster.write(0, 500);
//   cluster.write(2, 750);                   // before the first write reaches node 2
//   cluster.advance_to(seconds(1));
//   cluster.conflicts().size();              // 1
//   cluster.value(4);                        // 750: the last write won, the other is lost
//
//   client -> leader 0 <====== data, acks =======> leader 2 <- client
//                |                                  |    |        A follower follows the nearest
//                v                                  v    v        leader with a lower number, or
//             node 1                             node 3  node 4   else the first leader.
//
// conflict.hpp says what happens to a conflict. Under last_write_wins, a tie goes to the higher
// leader.
//
// By default a leader answers at once. With `acks`, it sends a write to every node itself and waits
// for that many. With `redirect_after`, a client whose leader is down turns to the next live one,
// so there is no failover to wait for. A crashed leader's followers fall behind until it restarts.
//
// Source: M. Kleppmann, "Designing Data-Intensive Applications", O'Reilly, 2017, chapter 5; version
// vectors as in crdt/version_vector.hpp.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "../crdt/pn_counter.hpp"
#include "../crdt/version_vector.hpp"
#include "../random/generator.hpp"
#include "cluster.hpp"
#include "conflict.hpp"
#include "node_read.hpp"

namespace distributed::replication {

struct MultiLeaderOptions {
  std::size_t nodes = 5;
  std::vector<NodeId> leaders = {0, 2};  ///< node ids, in ascending order
  ConflictPolicy policy = ConflictPolicy::last_write_wins;
  simulation::Latency client_link = simulation::Latency::constant(simulation::milliseconds(5));
  /// Between a leader and its followers.
  simulation::Latency local_link = simulation::Latency::constant(simulation::milliseconds(10));
  /// Between leaders, which are in different regions.
  simulation::Latency remote_link = simulation::Latency::constant(simulation::milliseconds(80));
  double loss = 0;  ///< probability that a message between nodes is lost
  /// How long a leader waits for an acknowledgment before it resends its data.
  Time retry_interval = simulation::milliseconds(500);
  std::size_t acks = 0;  ///< other nodes that must have a write before its leader answers
  /// How long after its leader's crash a client resends an unanswered write to another leader. It
  /// skips a leader that is already down at once. No write counts twice. With `never`, it does neither.
  Time redirect_after = simulation::never;
  std::size_t clients = 1;
};

struct MultiLeaderMessage {
  using Kind = DatabaseMessageKind;
  Kind kind = Kind::write;
  std::uint32_t write = 0;  // the number of the write or read, between a client and a node
  std::vector<Sibling> siblings;
  PnCounter counter;
  VersionVector clock;  // in `data` and `ack`: covers every write that the sender has
};

class MultiLeader final : public Cluster<MultiLeaderMessage> {
 public:
  /// Throws std::invalid_argument unless `leaders` is a nonempty, strictly ascending list of nodes,
  /// 0 <= loss <= 1, retry_interval > 0, acks < nodes, redirect_after >= 0 and clients >= 1.
  MultiLeader(const MultiLeaderOptions& options, Generator rng);

  /// A client sends a write (with ConflictPolicy::crdt: an amount to add) to a leader; returns its
  /// number. Throws std::invalid_argument if the node is not a leader.
  std::uint32_t write(NodeId leader, std::int64_t value);

  /// Like write(), from client `which`. Throws std::out_of_range if there is no such client.
  std::uint32_t write_from(std::size_t which, NodeId leader, std::int64_t value);

  /// The first client sends a read to any node now; returns its number, 1, 2, ... A node that is down
  /// never answers. Throws std::out_of_range if there is no such node.
  std::uint32_t read(NodeId node);
  const std::vector<NodeRead>& reads() const { return reads_; }

  /// The application replaces all values that the leader holds with one value, at once and as a new
  /// write. Returns the number of that write. Throws std::invalid_argument if the node is not a
  /// leader or is down.
  std::uint32_t resolve(NodeId leader, std::int64_t value);

  void advance_to(Time time) override { simulation_.advance_to(time, *this); }

  void crash(NodeId node) override;
  void restart(NodeId node) override;

  /// Cuts the links between groups of nodes (see simulation::Network); the client reaches everyone.
  void partition(const std::vector<std::vector<NodeId>>& groups);
  void heal();

  const std::vector<NodeId>& leaders() const { return options_.leaders; }
  Role role(NodeId node) const override;

  /// The leader that the node follows; the node itself if it leads.
  NodeId leader_of(NodeId node) const;

  /// The values that the node holds side by side: one, or several if the application has a conflict
  /// to resolve; none before the first write.
  const std::vector<Sibling>& siblings(NodeId node) const { return nodes_.at(node).siblings; }

  /// The value of the node's most recently written sibling, or 0 if it has none. With
  /// ConflictPolicy::crdt, the value of the node's PN-counter.
  std::int64_t value(NodeId node) const override;
  std::uint32_t version(NodeId node) const override;

  /// The version vector of all writes that the node has.
  const VersionVector& clock(NodeId node) const { return nodes_.at(node).clock; }

  /// The history of the node's value, oldest first, with an entry each time it received new writes.
  const std::vector<Version>& log(NodeId node) const { return nodes_.at(node).log; }

  /// All conflicts in the order in which they were found, each pair once.
  const std::vector<Conflict>& conflicts() const { return conflicts_; }

  /// The leader that each write was last sent to, indexed by write number - 1.
  const std::vector<NodeId>& takers() const { return takers_; }

  bool settled() const override;

  /// The expected latency and staleness of a write to the leader `taker` while all nodes are up;
  /// exact if latencies are constant.
  Figures law(NodeId taker) const;

  // Called by the engine.
  void receive(NodeId from, NodeId to, const MultiLeaderMessage& message);
  void timer(NodeId node, std::uint64_t token);

 private:
  // What a leader knows of another node.
  struct Peer {
    VersionVector has;   // writes that the peer is known to have
    VersionVector sent;  // writes sent to the peer, which may be in flight or lost
    Time waiting_since = 0;
  };

  // A write whose client a leader has yet to answer.
  struct Unanswered {
    std::uint32_t write;
    NodeId client;
    VersionVector clock;  // a node that has this has the write
  };

  struct Node {
    std::vector<Sibling> siblings;
    PnCounter counter;
    VersionVector clock;
    std::vector<Version> log;
    std::vector<Peer> peers;  // used only by leaders
    std::vector<Unanswered> unanswered;
    std::uint64_t retry_set = 0;
    bool retry_armed = false;
  };

  struct Request {
    NodeId client;
    NodeId origin;            // the leader that last took the write
    std::uint64_t count = 0;  // its sequence number there; 0 until a leader has taken it
  };

  std::uint32_t begin_write_at(NodeId leader, std::int64_t value, NodeId from);
  bool redirects() const { return options_.redirect_after != simulation::never; }
  void send_write(std::uint32_t write);
  void redirect_writes();
  void accept(NodeId leader, NodeId from, std::uint32_t write);
  void answer_what_is_safe(NodeId leader);
  void serve(NodeId node, std::uint32_t read);
  void ship_news(NodeId leader);
  bool leads(NodeId node) const { return role(node) == Role::leader; }
  bool serves(NodeId leader, NodeId peer) const;
  void take_write(NodeId leader, std::uint32_t write);
  void merge(NodeId node, const MultiLeaderMessage& message);
  void add_sibling(NodeId node, const Sibling& incoming);
  void found_conflict(NodeId node, const Sibling& a, const Sibling& b);
  void changed(NodeId node);
  bool behind(NodeId leader, NodeId peer) const;
  void ship(NodeId leader, NodeId peer);
  void ship_to_all_behind();
  void arm_retry(NodeId leader);

  MultiLeaderOptions options_;
  std::vector<Node> nodes_;
  std::vector<Request> requests_;  // one for each write
  std::vector<NodeRead> reads_;
  std::size_t redirects_due_ = 0;
  std::vector<NodeId> takers_;
  std::vector<Conflict> conflicts_;
};

}  // namespace distributed::replication
