#pragma once
// Three databases that each store an account balance, and share a clock, a network and their crashes.
//
//   single-leader        multi-leader            leaderless
//      client           client   client            client
//        |                 |       |             / /  |
//       (1)               (1)<--->(3)          (1)(2)(3)(4)(5)
//     / | | \              |      / \           W acknowledgments
//   (2)(3)(4)(5)          (2)   (4) (5)
//
// A node that crashes is down in all three. Only the single-leader database fails over. All times
// are on the network's clock.
//
// A leader is sent only a deposit's amount. To get a balance, ask the Ledger.
//
// While copies are held, the links between nodes are closed. Delivering a copy opens its link until
// the database is idle again, so the protocols themselves run unchanged.

#include <array>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "replication/multi_leader.hpp"
#include "replication/single_leader.hpp"
#include "replication_topology_comparison/sibling_store.hpp"
#include "replication_topology_comparison/world.hpp"

namespace microsims {

enum class Topology : std::uint8_t { single_leader, multi_leader, leaderless };

inline constexpr std::array all_topologies{Topology::single_leader, Topology::multi_leader,
                                           Topology::leaderless};

/// The databases' settings.
struct Rules {
  distributed::replication::ReplicationMode mode =
      distributed::replication::ReplicationMode::asynchronous;
  distributed::replication::ConflictPolicy policy =
      distributed::replication::ConflictPolicy::last_write_wins;
  std::size_t w = 3, r = 3;   // the leaderless quorums
  bool write_to_all = false;  // whether a leaderless write goes to all nodes instead of W
  bool holds_copies = false;  // whether nodes update each other only on request
  bool skips_down_nodes =
      false;  // whether a leaderless client picks its W nodes among the live ones

  bool operator==(const Rules&) const = default;
};

/// A write as its client sees it.
struct Deposit {
  std::int64_t amount;  // 0 for a write that only resolves a conflict
  std::size_t client;   // 0 for Ann, 1 for Ben
  /// Whether it was sent together with the previous write.
  bool is_concurrent = false;
  NodeId single_leader = 0;          // the one at the time
  std::uint32_t chosen_version = 0;  // the sibling that a resolution keeps
  /// In Multi-Leader, whether it comes from World::home() even if its leader is in the other region.
  bool is_from_home = false;
};

class Clusters {
 public:
  using Database = distributed::replication::Database;
  using MessageId = distributed::simulation::MessageId;

  using Conflict = distributed::replication::Conflict;

  /// Why a node doesn't take a client's deposit.
  enum class Rejection { none, cut_off, down, not_leader };

  static constexpr int failover_ms = 150;
  static constexpr std::int64_t amounts[] = {
      100, 200};  // Ann's and Ben's. A lone client deposits the first.
  static constexpr NodeId client = World::nodes;  // clients are numbered after the nodes
  static constexpr NodeId leaders[] = {0, 2};     // in the multi-leader database

  /// Seeds each database from `rng`.
  Clusters(const World& world, const Rules& rules, distributed::Generator& rng);

  const Database& of(Topology topology) const;
  Database& of(Topology topology) {
    return const_cast<Database&>(static_cast<const Clusters&>(*this).of(topology));
  }
  const distributed::replication::SingleLeader& single() const { return single_; }
  const distributed::replication::MultiLeader& multi() const { return multi_; }
  const SiblingStore& leaderless() const { return leaderless_; }

  distributed::replication::ConflictPolicy policy() const { return rules_.policy; }
  Time now() const { return single_.now(); }
  bool up(NodeId node) const { return single_.up(node); }
  /// One for each of the database's writes.
  const std::vector<Deposit>& deposits(Topology topology) const {
    return deposits_[static_cast<std::size_t>(topology)];
  }
  /// The nodes that the client sent this write to.
  std::vector<NodeId> receivers(Topology topology, std::size_t write) const;
  /// Whether `from` is a leader that sends its writes to `to`.
  bool copies_to(Topology topology, NodeId from, NodeId to) const;
  /// The last write's number, after the other client's last if that was concurrent or `of_both` is set.
  std::vector<std::size_t> recent_writes(Topology topology, bool of_both) const;
  /// The client whose recent write has been sent from one node to the other, if any.
  std::optional<std::size_t> whose_copy(Topology topology, NodeId from, NodeId to,
                                        bool of_both) const;
  /// The two versions that the node holds until the application picks one, oldest first, or nothing.
  std::vector<BalanceVersion> siblings(Topology topology, NodeId node) const;
  /// The same for any live node that could resolve them.
  std::vector<BalanceVersion> undecided(Topology topology) const;
  bool has_undecided() const;
  /// What a read of the node returns: "100", or "100 | 200" for siblings.
  std::string value(Topology topology, NodeId node) const;

  bool has_had_crash() const { return has_had_crash_; }
  bool is_failover_pending() const { return failover_at_.has_value(); }
  /// The latest failover, if there has been one.
  const std::optional<distributed::replication::Failover>& failover() const { return failover_; }
  std::span<const Conflict> conflicts(Topology topology) const;
  /// The latest conflict if it involves one of the last two writes, or null.
  const Conflict* last_conflict(Topology topology) const;

  /// The expected cost of the last write while all nodes are up.
  distributed::replication::Figures expected(Topology topology) const;

  void write(Topology topology);
  /// Like write(), but node 1 is sure to be among the receivers if it accepts writes.
  void write_to_first_node(Topology topology);
  /// Ann and Ben each make a deposit at the same time.
  void write_concurrently(Topology topology);
  /// The application keeps the first or second sibling, wherever it has a choice.
  void keep(std::size_t which);
  void set_skips_down_nodes(bool skips) { leaderless_.set_skips_down_nodes(skips); }
  /// Crashes or restarts a node.
  void set_up(NodeId node, bool up);

  /// The number of the client's last write, or 0.
  std::size_t last_write_of(Topology topology, std::size_t from) const;
  /// The client's last leaderless write if it has yet to be sent to W live nodes, or 0.
  std::size_t unfinished_write(std::size_t from) const;
  Rejection rejection(Topology topology, std::size_t from, NodeId node) const;
  /// The client takes a deposit to a node that doesn't reject it. While copies are held, a
  /// leaderless client visits one node at a time.
  void carry(Topology topology, std::size_t from, NodeId node);

  /// The leader whose held copy this node is waiting for, if any.
  std::optional<NodeId> copy_waits_at(Topology topology, NodeId node) const;
  /// Whether the nodes have anything to tell each other that is being held.
  bool has_held_copies(Topology topology) const;
  void deliver(Topology topology, NodeId node);
  /// Lets all nodes bring each other up to date.
  void sync(Topology topology);

  /// Whether nodes 1 and 2 are partitioned from the others. Ann is on their side, and Ben isn't.
  bool is_cable_cut() const { return is_cable_cut_; }
  bool is_across_cut(NodeId a, NodeId b) const;
  bool can_reach(NodeId a, NodeId b) const { return up(a) && up(b) && !is_across_cut(a, b); }
  void set_cable_cut(bool is_cut);

  // To the stage, the three look like one cluster. Their message numbers are interleaved (1, 4, 7,
  // ... are single-leader's), so that no database affects another's. Each has its own lanes, and its
  // clients share the first.

  static constexpr int lanes_each = static_cast<int>(World::nodes) + 1;
  static constexpr int lane(Topology topology, NodeId node) {
    return static_cast<int>(topology) * lanes_each +
           (node >= client ? 0 : static_cast<int>(node) + 1);
  }
  /// What the scene needs to know about a message, beyond its lanes.
  struct Payload {
    std::size_t client = 0;    // which client sent it or will receive it
    std::int64_t dollars = 0;  // a client's deposit, or the balance that a node passes on
  };
  Payload payload(MessageId message) const;
  std::uint64_t messages_sent() const;
  void record(bool on);
  std::vector<distributed::simulation::TraceEvent<distributed::replication::DatabaseMessageKind>>
  take_trace();
  void drop(MessageId message) { sender(message).drop(own(message)); }
  void delay(MessageId message, Time by) { sender(message).delay(own(message), by); }
  void duplicate(MessageId message, Time behind) {
    sender(message).duplicate(own(message), behind);
  }

  /// Whether the database still has work to do.
  bool moving(Topology topology) const;
  /// The time of the next event, or `never` if all three are idle.
  Time next_event() const;
  void advance_to(Time until);

 private:
  using Packet = distributed::simulation::Pulse<distributed::replication::DatabaseMessageKind>;

  static MessageId own(MessageId message) { return (message - 1) / all_topologies.size() + 1; }
  Database& sender(MessageId message) {
    return of(all_topologies[(message - 1) % all_topologies.size()]);
  }
  void set_link(Topology topology, NodeId a, NodeId b, bool is_open);
  void set_links(Topology topology, bool are_open);
  void resume_replication(Topology topology);
  void close_idle_links();
  void deposit(Topology topology, const Deposit& deposit, std::vector<NodeId> targets = {});
  Payload payload_of(Topology topology, const Packet& packet);

  World world_;
  Rules rules_;
  distributed::replication::SingleLeader single_;
  distributed::replication::MultiLeader multi_;
  SiblingStore leaderless_;
  std::array<std::vector<Deposit>, 3> deposits_;
  std::vector<Payload> payloads_;  // indexed by message number
  // The single leader's clients share an address, so their messages are matched to writes in order.
  std::size_t single_writes_sent_ = 0, single_writes_answered_ = 0;
  std::array<bool, 3> is_delivering_{};  // whether a database that holds copies has open links
  bool is_cable_cut_ = false, has_had_crash_ = false;
  std::optional<Time> failover_at_;
  std::optional<distributed::replication::Failover> failover_;
};

}  // namespace microsims
