#pragma once
// A leader and three replicas with automatic failover. The set tracks the writes, reads and
// responses of one client (the "tracked client"), while other clients add background writes.
// take_events() reports what happens.
//
//   ReplicaSet set(42);
//   set.write();                                     // a write by the tracked client
//   set.advance_to(set.now() + milliseconds(12));
//   set.read(2);                                     // too early: stale
//   set.advance_to(set.now() + milliseconds(10));
//   set.outcome(set.cluster().reads().back()).stale; // true
//   set.crash(0);                                    // the replica with the least lag takes over
//   set.take_events();                               // committed, answered, read, promoted, ...
//
//   client ─5 ms─ leader ── link/2 ── replica 1
//                   ├────── link ──── replica 2
//                   └────── 3/2 link  replica 3
//
// The labels are one-way latencies, where link is `link_ms`. With `far` set, replica 3's is
// 4 * link. The latency between two replicas is the larger of their latencies to node 0. The set
// begins with two writes, already applied everywhere.
//
// A leader that is cut off from its replicas, but not from its clients, keeps acknowledging writes.
// After `missed_after` one of the replicas is promoted (M. Kleppmann, "Designing Data-Intensive
// Applications", chapter 5, "Handling Node Outages").

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "remedies.hpp"
#include "single_leader.hpp"

namespace distributed::replication {

struct ReplicaSetSettings {
  static constexpr NodeId nodes = 4;  ///< node 0 leads at first

  ReplicationMode mode = ReplicationMode::asynchronous;
  int acks = 1;
  int ack_timeout_ms = mysql_ack_timeout / 1000;
  int link_ms = 40;
  bool far = false;   ///< whether the latency to replica 3 is 4 (not 1.5) times `link_ms`
  int apply_ms = 10;  ///< mean of the exponentially distributed time to apply a write
  int rate = 60;      ///< background writes per second during others_write()

  /// The one-way latency between two nodes, in seconds.
  double way(NodeId a, NodeId b) const;
  void set_ways(SingleLeader& cluster) const;
  ApplyLoad load() const { return {double(rate), 1000.0 / apply_ms}; }

  friend bool operator==(const ReplicaSetSettings&, const ReplicaSetSettings&) = default;
};

/// An event reported by take_events(). `committed`, `received`, `applied`, `answered` and `read`
/// concern only the tracked client. The other kinds concern all clients.
struct ReplicaSetEvent {
  enum Kind : std::uint8_t {
    committed,  ///< the leader added `write` to its log
    received,
    applied,
    answered,  ///< the client received the acknowledgment
    read,      ///< the client received a read's answer; `write` is the number of the read
    promoted,  ///< `node` leads now
    lost,      ///< `writes` were acknowledged and are lost
    gone,      ///< `writes` were never acknowledged and are lost
    diverged,  ///< `node` dropped `writes` to follow the leader
    degraded,  ///< acknowledgements timed out: the leader goes on asynchronously
    restored   ///< the leader waits for acknowledgements again
  };
  Kind kind;
  NodeId node = 0;
  std::uint32_t write = 0;
  std::vector<std::uint32_t> writes{};
};

class ReplicaSet {
 public:
  using Settings = ReplicaSetSettings;

  /// How long after the leader is cut off a replica is promoted.
  static constexpr Time missed_after = simulation::milliseconds(40);
  /// How long a replica takes to apply a long transaction.
  static constexpr Time long_work = simulation::milliseconds(200);
  /// The longest time that a read waits for a write.
  static constexpr Time patience = simulation::seconds(1);

  explicit ReplicaSet(std::uint64_t seed);

  const SingleLeader& cluster() const { return cluster_; }
  SingleLeader& cluster() { return cluster_; }
  Time now() const { return cluster_.now(); }
  static std::size_t size() { return Settings::nodes; }
  NodeId leader() const { return cluster_.leader(); }
  /// How many writes the set begins with, and the instant at which they are applied everywhere.
  static constexpr std::size_t writes_before = 2;
  Time origin() const { return origin_; }

  const Settings& settings() const { return settings_; }
  /// Applies to messages that are sent and writes that arrive from now on. Throws
  /// std::invalid_argument unless 1 <= acks <= 3, ack_timeout_ms > 0, link_ms >= 0, apply_ms >= 0 and
  /// 0 < rate <= 10^6.
  void change(const Settings& settings);
  void set_remedy(Remedy remedy) { client_.set_remedy(remedy); }

  /// The tracked client writes. write_long() makes a long transaction, which takes a replica
  /// `long_work` to apply. Both return the write's number in cluster().
  std::uint32_t write() { return write(simulation::never); }
  std::uint32_t write_long() { return write(long_work); }
  /// The tracked client reads from `node`, or if that is empty from a random node that is up,
  /// unless its remedy says otherwise. Returns the read's number in cluster(). Throws
  /// std::out_of_range if there is no such node.
  std::uint32_t read(std::optional<NodeId> node);
  /// Other clients write at random for half a second, at `Settings::rate`.
  void others_write();
  /// Other clients make ten writes, one each millisecond.
  void burst();
  /// A leader that crashes is replaced at once if a replica is up, and otherwise when one restarts.
  void crash(NodeId node);
  void restart(NodeId node);
  void crash_leader() { crash(leader()); }
  /// Cuts the leader off from all other nodes, or connects it again.
  void cut_off_leader(bool cut);
  std::optional<NodeId> cut_off() const { return cut_; }
  bool promotion_comes() const { return promotion_.has_value(); }

  bool others_are_writing() const { return !coming_.empty(); }
  bool is_own(std::uint32_t write) const;
  /// The last write of the tracked client; null before the first.
  const WriteRecord* last_own() const;
  /// The tracked client's newest acknowledged write; 0 for none.
  std::uint32_t told() const { return acknowledged_; }
  /// The expected latency, in milliseconds, of the tracked client's last write with all nodes up;
  /// none if a fault interfered.
  std::optional<double> latency_by_law() const { return expected_latency_; }
  std::size_t longest_log() const;

  /// How a read turned out for the client. "Older" and "newest" follow SingleLeader::is_newer().
  struct Outcome {
    bool stale = false;      ///< it missed a write that had been acknowledged to the client
    bool backwards = false;  ///< it saw an older write than an earlier read
    bool early = false;      ///< it missed a write that was sent but not yet acknowledged
    // Writes that the client knew of when it sent the read.
    std::uint32_t own = 0;   ///< the newest that had been acknowledged to the client
    std::uint32_t seen = 0;  ///< the newest that the client had read
    std::uint32_t sent = 0;  ///< the last that the client had sent
    bool sees_last = false;  ///< whether the node had applied `sent` when it served the read
    bool bad() const { return stale || backwards || early; }
  };
  Outcome outcome(const NodeRead& read) const;
  /// The read that the node answered at `at`; null if there is none.
  const NodeRead* served(NodeId node, Time at) const;
  /// All answered reads, in the order in which they were sent.
  std::vector<const NodeRead*> answered_reads() const;
  /// How many answered reads have the given flag set in their Outcome.
  int reads_that_are(bool Outcome::*bad) const;

  /// lost() lists the acknowledged writes that are lost, each once, and lost_last() counts those that
  /// the last failover added at the end of that list. lost_by_law() is the expected value of that count: the background write
  /// rate times the new leader's lag, or 0 if the old leader waited for acknowledgments. It is
  /// empty unless other clients were writing at a steady rate.
  const std::vector<std::uint32_t>& lost() const { return lost_; }
  std::size_t lost_last() const { return lost_last_; }
  std::optional<double> lost_by_law() const { return expected_lost_; }
  /// Whether a failover lost the write, and a later one promoted a node that still had it.
  bool has_returned(const WriteRecord& write) const {
    return !write.lost && ever_lost_.contains(write.number);
  }
  /// Call after dropping, delaying or duplicating a message, because the expected latency then no
  /// longer applies.
  void disturbed();
  std::size_t failovers() const { return failovers_; }
  /// The writes of an earlier leader that nodes have dropped, in ascending order and without
  /// duplicates.
  std::vector<std::uint32_t> diverged() const;
  /// The longest lag_time of the nodes that are up.
  Time furthest_behind() const;

  /// Whether nothing more will happen without further calls.
  bool settled() const { return coming_.empty() && !promotion_ && cluster_.settled(); }
  bool agrees() const { return cluster_.agrees(); }
  /// When the next event is due; `never` if there is none. It may change nothing that can be seen.
  Time next_event() const;

  /// Simulates up to `time`, in steps of any size.
  void advance_to(Time time);

  /// The events since the last call.
  std::vector<ReplicaSetEvent> take_events();

 private:
  struct Own {
    std::uint32_t number;
    unsigned received = 0, applied = 0;  // a bit for each node
    bool told = false, ended = false;
  };
  struct Asked {
    std::uint32_t own, seen, sent;
    bool is_sent_pending;  // `sent` had not been acknowledged
    bool sees_last = false;
  };

  std::uint32_t write(Time apply);
  std::uint32_t newer_of(std::uint32_t a, std::uint32_t b) const;
  void replace_dead_leader();
  void come(Time at);
  void take_over(const std::optional<Failover>& failover);
  void note();
  void note_write(Own& own);
  void note_reads();
  void note_cluster();

  Settings settings_;
  Generator rng_;
  SingleLeader cluster_;
  Session client_{Remedy::none, 0, simulation::seconds(0.3)};  // it only chooses the node
  Time origin_;
  std::vector<Time> coming_;       // times of the other clients' upcoming writes
  std::optional<Time> promotion_;  // when the failover is due
  std::optional<NodeId> cut_;
  std::vector<Own> own_;
  std::vector<Asked> asked_;           // indexed by read number - 1
  std::vector<std::uint32_t> unread_;  // reads whose answer has not come
  std::vector<std::uint32_t> lost_;
  std::set<std::uint32_t> ever_lost_;  // acknowledged or not
  std::vector<ReplicaSetEvent> events_;
  std::optional<double> expected_lost_, expected_latency_;
  // The newest write acknowledged to the tracked client, and the newest that it has read.
  std::uint32_t acknowledged_ = 0, read_ = 0;
  std::size_t finished_ = 0;  // length of the finished prefix of own_
  std::size_t dropped_ = 0, lost_last_ = 0, failovers_ = 0;
  bool degraded_ = false;
  bool uneven_ = false;  // a model assumption was violated since the cluster last settled
  Time steady_since_ = simulation::never;  // when steady background writes began
};

}  // namespace distributed::replication
