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
// A write supersedes all that its leader had when it accepted the write. conflict.hpp says what
// happens to the others. Of two concurrent writes, the later is the one that was accepted later, and a
// tie goes to the higher leader. Nodes with the same writes have the same value and siblings.
//
// By default a leader answers at once. With `acks`, it sends a write to every node itself and waits
// for that many. With `waits_for_leaders`, it waits for every other leader, even one that is down.
// With `redirect_after`, a client whose leader is down turns to the next live one,
// so there is no failover to wait for. A crashed leader's followers fall behind until it restarts.
//
// Two leaders may then accept the same write. It is still one write: it counts once, has no conflict
// with itself, and is superseded by whatever supersedes either copy. If two such writes supersede each
// other at different leaders, the one that was accepted last stays.
//
// Source: M. Kleppmann, "Designing Data-Intensive Applications", O'Reilly, 2017, chapter 5; version
// vectors as in crdt/version_vector.hpp.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "../crdt/version_vector.hpp"
#include "../random/generator.hpp"
#include "cluster.hpp"
#include "conflict.hpp"
#include "node_read.hpp"
#include "retries.hpp"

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
  /// How long a leader, or a client that redirects, waits for an acknowledgment before it resends.
  Time retry_interval = simulation::milliseconds(500);
  std::size_t acks = 0;  ///< other nodes that must have a write before its leader answers
  /// How long after its leader's crash a client resends an unanswered write to another leader. It
  /// skips a leader that is already down at once. No write counts twice. With `never`, a client sends each write once.
  Time redirect_after = simulation::never;
  std::size_t clients = 1;
  bool waits_for_leaders = false;  ///< whether all leaders must have a write before one answers
};

struct MultiLeaderMessage {
  using Kind = DatabaseMessageKind;
  Kind kind = Kind::write;
  std::uint32_t write = 0;  // the number of the write or read, between a client and a node
  VersionVector clock{};    // in `data` and `ack`: stands for every write that the sender has
};

std::string describe(const MultiLeaderMessage& message);

class MultiLeader : public Cluster<MultiLeaderMessage> {
 public:
  /// Throws std::invalid_argument unless `leaders` is a nonempty, strictly ascending list of nodes,
  /// 0 <= loss <= 1, retry_interval > 0, acks < nodes, redirect_after >= 0 and clients >= 1.
  MultiLeader(const MultiLeaderOptions& options, Generator rng);

  /// A client sends a write (with ConflictPolicy::crdt: an amount to add) to a leader; returns its
  /// number. Throws std::invalid_argument if the node is not a leader, and as CounterRange does.
  std::uint32_t write(NodeId leader, std::int64_t value) { return write_from(0, leader, value); }

  /// The same, to the first leader.
  std::uint32_t write(std::int64_t value) override { return write(leaders().front(), value); }

  /// Like write(), from client `which`. Throws std::out_of_range if there is no such client.
  std::uint32_t write_from(std::size_t which, NodeId leader, std::int64_t value);

  /// The first client sends a read to any node now; returns its number, 1, 2, ... A node that is down
  /// never answers. Throws std::out_of_range if there is no such node.
  std::uint32_t read(NodeId node);
  std::uint32_t read() override { return read(random_live_node(simulation_.chance())); }
  const std::vector<NodeRead>& reads() const { return reads_; }

  /// The application replaces all values that the leader holds with one value, at once and as a new
  /// write. With ConflictPolicy::crdt, that write adds the difference. Returns its number. Throws
  /// std::invalid_argument if the node is not a leader or is down, and as CounterRange does.
  std::uint32_t resolve(NodeId leader, std::int64_t value);

  void advance_to(Time time) override { simulation_.advance_to(time, *this); }

  void crash(NodeId node) override;
  void restart(NodeId node) override;

  const std::vector<NodeId>& leaders() const { return options_.leaders; }
  Role role(NodeId node) const override;

  /// The leader that the node follows; the node itself if it leads.
  NodeId leader_of(NodeId node) const;

  /// The values that the node holds side by side: one, or several if the application has a conflict
  /// to resolve; none before the first write. The latest is last.
  const std::vector<Sibling>& siblings(NodeId node) const { return nodes_.at(node).siblings; }

  /// The value of the node's most recently written sibling, or 0 if it has none. With
  /// ConflictPolicy::crdt, the sum of the amounts that the node has.
  std::int64_t value(NodeId node) const override;
  std::uint32_t version(NodeId node) const override;

  /// The version vector of all writes that the node has.
  const VersionVector& clock(NodeId node) const { return nodes_.at(node).clock; }

  /// The history of the node's value, oldest first, with an entry each time it received new writes.
  const std::vector<Version>& log(NodeId node) const { return nodes_.at(node).log; }

  /// All conflicts in the order in which they were found, each pair once.
  const std::vector<Conflict>& conflicts() const { return conflicts_.all(); }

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

  // What a client knows of its write.
  struct Request {
    NodeId client;
    std::int64_t value;
  };

  // A write whose client a leader has yet to answer.
  struct Unanswered {
    std::uint32_t write;
    VersionVector clock;  // a node that has this has the write
  };

  // The `count`th write that a leader accepted.
  struct Dot {
    NodeId leader;
    std::uint64_t count;
  };

  struct Node {
    VersionVector clock;  // only grows, and includes the clock of each write that it includes
    // These three follow from `clock` alone.
    std::vector<Sibling> siblings;
    std::vector<bool> has;  // by write number
    std::int64_t sum = 0;   // with ConflictPolicy::crdt

    // Records for observers.
    std::vector<Version> log;
    std::size_t acknowledged_had = 0;  // it has that many of `acknowledged_`, from the start

    // Only leaders use the rest.
    std::vector<Sibling>
        accepted;  // by count - 1; an entry never changes, and no write is here twice
    std::vector<Peer> peers;
    std::vector<Unanswered> unanswered;  // in order of arrival; the first lacks copies
    std::vector<bool> owes_answer;       // by write number: whether it is in `unanswered`
    std::uint64_t retry_set = 0;         // the token of the current retry timer
    bool retry_armed = false;            // true whenever should_ship() is for some peer
  };

  void reconnect(NodeId from, NodeId to) override;
  std::size_t read_count() const override { return reads_.size(); }
  const ReadResult& read_at(std::size_t index) const override { return reads_[index]; }
  bool have_same_writes(NodeId a, NodeId b) const override { return clock(a) == clock(b); }

  std::uint32_t begin_write_at(NodeId leader, std::int64_t value, NodeId from);
  bool redirects() const { return options_.redirect_after != simulation::never; }
  NodeId next_taker(std::uint32_t write) const;
  bool should_resend(std::uint32_t write) const;
  void send_write(std::uint32_t write);

  bool leads(NodeId node) const;
  void accept(NodeId leader, std::uint32_t write);
  void take_write(NodeId leader, std::uint32_t write);
  void answer_what_is_safe(NodeId leader);
  void receive_answer(std::uint32_t write);
  void serve(NodeId node, std::uint32_t read);
  bool misses_write(NodeId node, std::uint32_t read) const;
  void note_acknowledged_writes(NodeId node);

  void merge(NodeId node, const VersionVector& incoming);
  bool is_in(const VersionVector& context, std::uint32_t write) const;
  std::vector<Sibling> versions_in(const VersionVector& context) const;
  void record_conflicts(NodeId node, const std::vector<Sibling>& versions);
  void record_losses(const VersionVector& context);
  void record_losses_to(const Sibling& later, NodeId leader, std::uint64_t count);

  bool serves(NodeId leader, NodeId peer) const;
  bool should_ship(NodeId leader, NodeId peer) const;
  void ship(NodeId leader, NodeId peer);
  void ship_news(NodeId leader);
  void arm_retry(NodeId leader);

  MultiLeaderOptions options_;
  std::vector<Node> nodes_;
  // These three are indexed by write number - 1.
  std::vector<Request> requests_;
  std::vector<NodeId> takers_;
  std::vector<std::vector<Dot>> dots_;  // its places in `accepted`; several only after a redirect
  Retries retries_;  // with redirects, the unanswered writes; each to resend has a timer
  CounterRange counter_range_;
  std::vector<bool> has_read_arrived_;  // by number - 1, so that a node ignores duplicates

  // Records for observers.
  std::vector<NodeRead> reads_;
  ConflictLog conflicts_;
  std::vector<std::uint32_t> acknowledged_;  // in the order in which their clients heard of them
  VersionVector all_acknowledged_;
  std::vector<VersionVector> expected_;  // by read number - 1: `all_acknowledged_` when it was sent
  VersionVector all_accepted_;
  std::uint32_t winner_ = 0;  // the latest version in `all_accepted_`, which is never `lost`
};

}  // namespace distributed::replication
