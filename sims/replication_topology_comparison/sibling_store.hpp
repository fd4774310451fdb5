#pragma once
// A leaderless store that can detect and resolve concurrent writes.
//
// Core's Leaderless orders all writes by one version number, so it never sees a conflict. This store
// tags each write with a version vector, with one entry for each of its two clients. As long as no
// writes are concurrent, both send exactly the same messages.
//
//   client A: $100 [1,0] ──► (1) (2) (3)
//                                    (3) (4) (5) ◄── client B: $200 [0,1]
//
// Node 3 is in both quorums, so it is the first to hold both versions. Anti-entropy then takes them
// to the other nodes.

#include <array>
#include <bitset>
#include <cstdint>
#include <optional>
#include <vector>

#include "replication/multi_leader.hpp"

namespace microsims {

using distributed::replication::NodeId;
using distributed::simulation::Time;

/// A version vector: how many writes from clients A and B a version includes.
using ClientCounts = std::array<std::uint32_t, 2>;

/// One version of the balance.
struct BalanceVersion {
  std::uint32_t write;  // its number
  ClientCounts clock;
};

struct SiblingStoreMessage {
  using Kind = distributed::replication::DatabaseMessageKind;
  Kind kind = Kind::write;
  std::uint32_t write = 0;  // the number of the write; 0 for anti-entropy
  ClientCounts clock{};
};

class SiblingStore final : public distributed::replication::Cluster<SiblingStoreMessage> {
 public:
  static constexpr NodeId node_count = 5;

  struct Options {
    std::size_t w, r;
    std::size_t write_targets;  // how many nodes each write is sent to
    distributed::replication::ConflictPolicy policy;
    Time anti_entropy_interval;
    bool skips_down_nodes =
        false;  // whether a client replaces a target that is down with a live one
  };

  SiblingStore(const Options& options, distributed::Generator rng);

  /// Client A overwrites everything written so far. Unless `targets` is given, they are random.
  void write(std::int64_t value, std::vector<NodeId> targets = {});
  /// Each client adds an amount to latest_value() without seeing the other's write. A writes to the
  /// lowest-numbered nodes and B to the highest.
  void add_concurrently(std::int64_t amount_a, std::int64_t amount_b);
  /// The client reads from R nodes, starting with the first target, and adds an amount. The read
  /// misses the other client's latest write whenever a read quorum can.
  void add(std::size_t from, std::int64_t amount, const std::vector<NodeId>& targets);
  void set_skips_down_nodes(bool skips) { options_.skips_down_nodes = skips; }
  /// Sends a write to one more node.
  void extend(std::uint32_t write, std::size_t from, NodeId node);

  void advance_to(Time time) override { simulation_.advance_to(time, *this); }
  void crash(NodeId node) override;
  void restart(NodeId node) override;

  distributed::replication::Role role(NodeId) const override {
    return distributed::replication::Role::peer;
  }
  std::uint32_t version(NodeId node) const override;
  std::int64_t value(NodeId node) const override { return value_at(clocks_[node]); }
  bool acked(NodeId node) const override;
  bool settled() const override;

  /// The value on which the nodes will converge.
  std::int64_t latest_value() const { return value_at(latest_); }
  /// The node's versions that no other version of it supersedes, oldest first.
  std::vector<BalanceVersion> siblings(NodeId node) const { return siblings_at(clocks_[node]); }
  const std::vector<distributed::replication::Conflict>& conflicts() const { return conflicts_; }
  bool differ(NodeId a, NodeId b) const { return clocks_[a] != clocks_[b]; }
  /// The value that the client read before it made this write.
  std::int64_t base(std::size_t write) const { return requests_[write - 1].base; }
  /// The newest write that this value includes, or 0.
  std::uint32_t parent(std::size_t write) const { return requests_[write - 1].parent; }
  /// What the node returned to that read, if add() made the write and asked this node.
  std::optional<std::int64_t> read_result(std::size_t write, NodeId node) const {
    return requests_[write - 1].read_results[node];
  }
  /// The peer whose anti-entropy has updated this node since the last write was sent, if any.
  std::optional<NodeId> updated_by(NodeId node) const { return updated_by_[node]; }
  /// How many nodes the client has heard from.
  std::size_t acknowledgments(std::size_t write) const {
    return requests_[write - 1].acknowledged_by.count();
  }
  /// The nodes that a write was sent to.
  std::vector<NodeId> targets(std::size_t write) const;
  /// The same for the last write. Empty before the first.
  std::vector<NodeId> targets() const;
  /// The expected cost of the last write while all nodes are up. The stale share is an upper bound.
  distributed::replication::Figures expected() const;

  // Called by the simulation.
  void receive(NodeId from, NodeId to, const SiblingStoreMessage& message);
  void timer(NodeId node, std::uint64_t token);

 private:
  using Clock = ClientCounts;
  using NodeSet = std::bitset<node_count>;
  struct Request {
    Clock clock;
    std::int64_t base;  // the value that the client read before it wrote
    NodeSet targets{}, acknowledged_by{};
    std::size_t client = 0;
    std::uint32_t parent = 0;
    std::array<std::optional<std::int64_t>, node_count> read_results{};
  };

  std::size_t asked() const override { return options_.r; }
  void send_write(std::size_t from, std::int64_t value, Request request);
  NodeSet with_live_stand_ins(NodeSet targets) const;
  bool can_miss_last_write(std::size_t from, NodeId first_asked) const;
  void acknowledge(NodeId node, std::uint32_t write);
  void merge(NodeId node, const Clock& clock);
  std::vector<BalanceVersion> siblings_at(const Clock& clock) const;
  std::int64_t value_at(const Clock& clock) const;
  bool differs_from_a_peer(NodeId node) const;
  void schedule_anti_entropy(NodeId node);

  Options options_;
  std::array<Clock, node_count> clocks_{};
  std::array<bool, node_count> has_timer_{};
  std::array<std::optional<NodeId>, node_count> updated_by_{};
  Clock latest_{};                 // covers every write so far
  std::vector<Request> requests_;  // one for each write
  std::vector<distributed::replication::Conflict> conflicts_;
};

}  // namespace microsims
