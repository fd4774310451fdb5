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
// A node that crashes is down in all three. Only the single-leader database fails over, which
// takes a majority. Clients resend a write that a crash has interrupted. All times are on the network's
// clock.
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

#include "replication/leaderless.hpp"
#include "replication/multi_leader.hpp"
#include "replication/single_leader.hpp"
#include "replication_topology_comparison/model/world.hpp"

namespace microsims {

enum class Topology : std::uint8_t { single_leader, multi_leader, leaderless };

inline constexpr std::array all_topologies{Topology::single_leader, Topology::multi_leader,
                                           Topology::leaderless};

/// How many nodes a leader waits for, counting itself: 1, 2, 3 or all 5.
enum class Replication : std::uint8_t { asynchronous, semi_synchronous, majority, synchronous };

/// The databases' settings.
struct Rules {
  Replication replication = Replication::asynchronous;
  distributed::replication::ConflictPolicy policy =
      distributed::replication::ConflictPolicy::last_write_wins;
  std::size_t w = 3, r = 3;         // the leaderless quorums
  bool write_to_all = false;        // whether a leaderless write goes to all nodes instead of W
  bool holds_copies = false;        // whether nodes update each other only on request
  bool allows_stale_reads = false;  // only in the read test
  bool leaders_wait = false;        // for each other, and only in the latency test
  std::array<std::int64_t, 2> amounts{100,
                                      200};  // Ann's and Ben's. A lone client deposits the first.

  bool do_quorums_overlap() const { return w + r > World::nodes; }
};

/// How the application combines two versions of the balance.
enum class MergeRule : std::uint8_t { larger, sum, per_writer };

/// A write as its client sees it.
struct Deposit {
  std::int64_t amount;  // 0 for a write that only resolves a conflict
  std::size_t client;   // 0 for Ann, 1 for Ben
  /// Whether it was sent together with the previous write.
  bool is_concurrent = false;
  NodeId single_leader = 0;  // the one that it was last sent to
  bool has_waited_for_failover = false;
  /// The version that it builds on, if its client chose one: a sibling, or a leaderless read's result.
  std::uint32_t parent = 0;
  /// A merge includes this version too. Its amount is whatever it counts twice.
  std::uint32_t second_parent = 0;
  std::optional<MergeRule> merge{};
  std::int64_t base = 0;  // the balance that a leaderless client read
  /// What each node returned to that read, if the reader carried the deposit there.
  std::array<std::optional<std::int64_t>, World::nodes> read_results{};
  /// In Multi-Leader, whether it comes from World::home even if its leader is in the other region.
  bool is_from_home = false;
};

class Clusters {
 public:
  using Database = distributed::replication::Database;
  using MessageId = distributed::simulation::MessageId;

  using Conflict = distributed::replication::Conflict;

  /// Why a node doesn't take a client's deposit.
  enum class Rejection { none, cut_off, down, not_leader };

  using Seeds = std::array<distributed::Generator::result_type, 3>;

  // Replacing a leader too soon risks having two, so a failover waits much longer than a client, for
  // which another node is a safe bet.
  static constexpr int failover_ms = 2000;
  static constexpr int redirect_ms = 50;
  static constexpr std::size_t majority = 3;
  static constexpr int reads = 10;                // in the read test
  static constexpr NodeId client = World::nodes;  // clients are numbered after the nodes
  static constexpr NodeId leaders[] = {0, 2};     // in the multi-leader database

  Clusters(const World& world, const Rules& rules, const Seeds& seeds, NodeId single_leader = 0);

  const Database& of(Topology topology) const;
  Database& of(Topology topology) {
    return const_cast<Database&>(static_cast<const Clusters&>(*this).of(topology));
  }
  const distributed::replication::SingleLeader& single() const { return single_; }
  const distributed::replication::MultiLeader& multi() const { return multi_; }
  const distributed::replication::Leaderless& leaderless() const { return leaderless_; }

  const World& world() const { return world_; }
  const Rules& rules() const { return rules_; }
  /// How many nodes must have a write before it is acknowledged.
  std::size_t copies_needed(Topology topology) const;
  bool has_live_leader(Topology topology) const;
  /// Whether the nodes that a write needs are up.
  bool can_acknowledge(Topology topology) const;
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
  /// The writes of the two versions that the node holds until the application picks one, oldest first, or nothing.
  std::vector<std::uint32_t> siblings(Topology topology, NodeId node) const;
  /// The same for any live node that could resolve them.
  std::vector<std::uint32_t> undecided(Topology topology) const;
  bool has_undecided() const;
  /// What a read of the node returns: "100", or "100 | 200" for siblings.
  std::string value(Topology topology, NodeId node) const;

  bool has_had_crash() const { return has_had_crash_; }
  bool is_failover_pending() const {
    return single_.failover_due() != distributed::simulation::never;
  }
  /// Whether any request has had to wait for a failover.
  bool has_waited_for_failover() const { return has_waited_for_failover_; }
  /// The latest failover, if there has been one.
  const std::optional<distributed::replication::Failover>& failover() const {
    return single_.last_failover();
  }
  std::span<const Conflict> conflicts(Topology topology) const;
  /// The latest conflict if it involves one of the last two writes, or null.
  const Conflict* last_conflict(Topology topology) const;

  /// The peer whose anti-entropy has updated this leaderless node since the last write, if any.
  std::optional<NodeId> updated_by(NodeId node) const { return updated_by_[node]; }
  /// How many nodes a leaderless client has heard from.
  std::size_t acknowledgments(std::size_t write) const {
    return leaderless_.acknowledged_by(static_cast<std::uint32_t>(write)).size();
  }

  /// The expected cost of the last write while all nodes are up.
  distributed::replication::Figures expected(Topology topology) const;

  void write(Topology topology);
  /// The client writes to the nodes that are closest to it.
  void write_nearby(Topology topology, std::size_t from);
  /// Ann and Ben each make a deposit at the same time.
  void write_concurrently(Topology topology);
  /// The application keeps the first or second sibling, wherever it has a choice.
  void keep(std::size_t which);
  /// Whether Multi-Leader's first leader has a conflict, and no deposit has been made since.
  bool can_merge() const;
  /// The application merges those two versions, replacing any earlier merge of them.
  void merge(MergeRule rule);
  /// Crashes or restarts a node.
  void set_up(NodeId node, bool up);

  void start_reads(Topology topology);
  int reads_served(Topology topology, NodeId node) const { return load_of(topology).served[node]; }
  bool are_reads_answered(Topology topology) const;

  /// The number of the client's last write, apart from merges, or 0.
  std::size_t last_write_of(Topology topology, std::size_t from) const;
  /// The client's last leaderless write if it has yet to be sent to W live nodes, or 0.
  std::size_t unfinished_write(std::size_t from) const;
  Rejection rejection(Topology topology, std::size_t from, NodeId node) const;
  /// What the client would take to the single leader. While copies are held, a deposit that follows a lost
  /// one is half as large again, so that a balance tells which of the two a node has.
  std::int64_t next_amount(std::size_t from) const;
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
    std::size_t client = 0;    // whose deposit it is about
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

  struct ReadRequest {
    Time due;                  // when it is to be sent
    std::uint32_t number = 0;  // 0 until then
  };
  struct ReadLoad {
    std::vector<ReadRequest> requests;
    std::array<int, World::nodes> served{};
    NodeId next_node = 0;  // round robin
  };

  static MessageId own(MessageId message) { return (message - 1) / all_topologies.size() + 1; }
  Database& sender(MessageId message) {
    return of(all_topologies[(message - 1) % all_topologies.size()]);
  }
  void set_link(Topology topology, NodeId a, NodeId b, bool is_open);
  void set_links(Topology topology, bool are_open);
  void resume_replication(Topology topology);
  void close_idle_links();
  void rejoin(NodeId node);
  void deposit(Topology topology, Deposit deposit, std::vector<NodeId> targets = {});
  void write_to_peers(Deposit deposit, const distributed::VersionVector& read,
                      std::vector<NodeId> targets);
  void carry_to_peer(std::size_t from, NodeId node);
  bool can_miss_last_write(std::size_t from, NodeId first_asked) const;
  std::vector<NodeId> nodes_by_distance(std::size_t from) const;
  std::size_t write_targets() const { return rules_.write_to_all ? World::nodes : rules_.w; }
  void note_waiting_requests();
  Payload payload_of(Topology topology, const Packet& packet) const;
  void note_arrival(Topology topology, const Packet& packet, Time at);

  ReadLoad& load_of(Topology topology) { return loads_[static_cast<std::size_t>(topology)]; }
  const ReadLoad& load_of(Topology topology) const {
    return loads_[static_cast<std::size_t>(topology)];
  }
  std::vector<NodeId> take_readers(Topology topology, std::size_t user);
  void send_due_reads(Topology topology);
  Time next_read(Topology topology) const;

  World world_;
  Rules rules_;
  distributed::replication::SingleLeader single_;
  distributed::replication::MultiLeader multi_;
  distributed::replication::Leaderless leaderless_;
  std::array<std::vector<Deposit>, 3> deposits_;
  std::vector<Payload> payloads_;  // indexed by message number
  std::array<ReadLoad, 3> loads_;
  std::array<std::optional<NodeId>, World::nodes> updated_by_{};
  /// What the last leaderless write's client had read.
  distributed::VersionVector last_read_;
  std::array<bool, 3> is_delivering_{};  // whether a database that holds copies has open links
  bool is_cable_cut_ = false;
  bool has_had_crash_ = false;
  bool has_waited_for_failover_ = false;
};

}  // namespace microsims
