#pragma once
// Single-leader replication: one node takes the writes and ships its log to the others.
//
//   SingleLeaderOptions options;
//   options.mode = ReplicationMode::semi_synchronous;
//   SingleLeader cluster(options, Generator{42});
//   cluster.write(500);
//   cluster.advance_to(seconds(1));
//   cluster.writes().back().latency();       // how long the client waited
//   cluster.crash(0);
//   cluster.fail_over();                     // promotes the replica with the least lag
//
//   client --write--> leader ---data---> replica
//      ^                |  ^---- ack ------+
//      +---- answer ----+
//
//   asynchronous       the leader answers the client at once
//   semi-synchronous   it answers after `acks` replicas have the write
//   synchronous        it answers after all replicas have the write
//
// Replicas take the log in order, and lost messages are sent again. A leader that crashed and comes
// back follows the new one, and drops the writes that the new one never had.
//
// A replica acknowledges entries when it has received them; its readers see them once they are
// applied, one after the other (apply_schedule.hpp). Clients send their reads by message:
//
//   cluster.read(2);                               // node 2 answers with what it has applied
//   cluster.read(2, 7, milliseconds(500));         // node 2 waits up to 500 ms for write 7
//   cluster.reads().back().version;                // the write that was read
//
// A replica that is promoted answers no read until it has applied its log, even if it has been
// replaced by the time that the read arrives.
//
// If acknowledgements of a write time out, a semi-synchronous leader answers all waiting clients
// and goes on asynchronously. It turns semi-synchronous again when `acks` replicas have its whole
// log. MySQL 8.4 does the same if semi-synchronous replication is switched on, by default after 10
// s and with one acknowledgement (rpl_semi_sync_source_timeout,
// rpl_semi_sync_source_wait_for_replica_count).
//
// With `failover_after`, a crashed leader is replaced without a call to fail_over(). Meanwhile no
// write is accepted. With `clients_retry`, those writes wait and are then sent again. A new leader
// acknowledges a write that it got from the old one only if the client sends it again.
//
// Sources: M. Kleppmann, "Designing Data-Intensive Applications", O'Reilly, 2017, chapter 5; MySQL
// Reference Manual, "Semisynchronous Replication".

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "../random/generator.hpp"
#include "apply_schedule.hpp"
#include "cluster.hpp"
#include "node_read.hpp"
#include "retries.hpp"

namespace distributed::replication {

/// When the leader answers the client: at once, after some replicas have the write, after all do.
enum class ReplicationMode : std::uint8_t { asynchronous, semi_synchronous, synchronous };

struct SingleLeaderOptions {
  std::size_t nodes = 5;
  ReplicationMode mode = ReplicationMode::asynchronous;
  simulation::Latency client_link = simulation::Latency::constant(simulation::milliseconds(5));
  simulation::Latency link = simulation::Latency::constant(simulation::milliseconds(40));
  double loss = 0;  ///< probability that a message between nodes is lost
  /// The time after which the leader, or a client that retries, resends what is not acknowledged.
  Time retry_interval = simulation::milliseconds(500);
  std::size_t acks = 1;  ///< replicas that a semi-synchronous leader waits for
  /// How long a semi-synchronous leader waits for acknowledgments before it turns asynchronous.
  Time ack_timeout = simulation::never;
  /// How long a replica takes to apply a write, unless write() gave a time of its own.
  simulation::Latency apply = simulation::Latency::constant(0);
  /// How long after the leader's crash a replica takes over. With `never`, call fail_over().
  Time failover_after = simulation::never;
  std::size_t failover_quorum = 1;  ///< nodes that must be up for all of that time
  /// Whether clients resend their writes until a leader has answered. None is applied twice.
  bool clients_retry = false;
  std::size_t clients = 1;
  NodeId leader = 0;  ///< the node that leads at first
};

/// MySQL's default for ack_timeout.
inline constexpr Time mysql_ack_timeout = simulation::seconds(10);

struct LogEntry {
  std::uint32_t epoch = 0;  ///< the epoch of the leader that wrote it, counted from 1
  std::uint32_t write = 0;  ///< number of the write
  std::int64_t value = 0;
  Time written_at = 0;
  /// How long a replica takes to apply the entry; `never` means use SingleLeaderOptions::apply.
  Time apply = simulation::never;

  friend bool operator==(const LogEntry&, const LogEntry&) = default;
};

struct SingleLeaderMessage {
  using Kind = DatabaseMessageKind;
  Kind kind = Kind::write;
  std::uint32_t epoch = 0;  // of the leader that sends it, or that it is meant for
  // In `data`: the index of the first entry. In `ack`: how many entries the replica holds. In
  // `answer`: the number of the write. In `read` and `reply`: the number of the read.
  std::size_t position = 0;
  // A `write` message has exactly one entry, whose epoch is unused.
  std::vector<LogEntry> entries;
};

std::string describe(const SingleLeaderMessage& message);

/// What a failover did: the writes that the old leader had and the new one lacks.
struct Failover {
  NodeId old_leader = 0;
  NodeId new_leader = 0;
  std::vector<std::uint32_t> lost_confirmed;    ///< already acknowledged to their clients
  std::vector<std::uint32_t> lost_unconfirmed;  ///< not yet acknowledged; clients may resend them
  Time at = 0;
};

/// The writes that a node dropped from its log because its new leader never had them.
struct Dropped {
  NodeId node = 0;
  Time at = 0;
  std::vector<std::uint32_t> writes;
};

class SingleLeader : public Cluster<SingleLeaderMessage> {
 public:
  /// Throws std::invalid_argument unless nodes >= 2, 0 <= loss <= 1, retry_interval > 0,
  /// 1 <= acks < nodes, ack_timeout > 0, failover_after >= 0, 1 <= failover_quorum < nodes,
  /// clients >= 1 and leader < nodes.
  SingleLeader(const SingleLeaderOptions& options, Generator rng);

  /// The client sends a write to the leader now; returns its number. A leader that is down never
  /// answers. `apply` is how long each replica takes to apply it, as for a long transaction;
  /// `never` means use SingleLeaderOptions::apply. Throws std::invalid_argument if it is negative.
  std::uint32_t write(std::int64_t value, Time apply) { return write_from(0, value, apply); }
  std::uint32_t write(std::int64_t value) override { return write_from(0, value); }

  /// Like write(), from client `which`. Throws std::out_of_range if there is no such client.
  std::uint32_t write_from(std::size_t which, std::int64_t value, Time apply = simulation::never);

  /// A client sends a read to a node now; returns its number, 1, 2, ... If the node has not applied
  /// the write `needs` (0: none) when the read arrives, the read waits there until it has, but for
  /// `patience` at most. A node that is down, or goes down meanwhile, never answers. Throws
  /// std::out_of_range if there is no such node, std::invalid_argument if there is no such write or
  /// patience is negative.
  std::uint32_t read(NodeId node, std::uint32_t needs = 0, Time patience = simulation::never);
  std::uint32_t read() override { return read(random_live_node(simulation_.chance())); }
  const std::vector<NodeRead>& reads() const { return reads_; }

  void advance_to(Time time) override;
  Time next_event() const override;

  /// Changes the mode from now on. Pending writes are acknowledged if they satisfy the new mode,
  /// and the others restart their timeout. Throws std::invalid_argument as the constructor does.
  void change(ReplicationMode mode, std::size_t acks, Time ack_timeout);

  /// How long a replica takes to apply a write that arrives from now on.
  void set_apply(const simulation::Latency& apply) { options_.apply = apply; }

  void crash(NodeId node) override;
  void restart(NodeId node) override;

  /// Promotes the most up-to-date live replica: the one with the latest epoch, then the longest
  /// log, then the lowest number. Does nothing and returns nullopt while the leader is up (that
  /// would be split brain) or if no replica is up.
  std::optional<Failover> fail_over();

  /// Like fail_over(), but for a leader that is up and cut off from all other live nodes. Returns
  /// nullopt if any of them can reach it. Clients turn to the new leader at once. When the old
  /// leader can be reached again, it follows the new leader and drops what it wrote meanwhile.
  std::optional<Failover> depose();

  /// When a replica will take over by itself; `never` if no such failover is pending.
  Time failover_due() const { return failover_due_; }

  /// The latest failover, if there has been one.
  const std::optional<Failover>& last_failover() const { return last_failover_; }

  /// The writes that nodes have dropped so far, in order of time.
  const std::vector<Dropped>& dropped() const { return dropped_; }

  /// The writes in a node's log that contradict the leader's log: everything after their common
  /// prefix. Empty if the node only lags.
  std::vector<std::uint32_t> diverged(NodeId node) const;

  /// Whether a semi-synchronous leader has turned asynchronous because acknowledgements timed out.
  bool degraded() const { return degraded_; }

  NodeId leader() const { return leader_; }
  Role role(NodeId node) const override;
  const std::vector<LogEntry>& log(NodeId node) const { return nodes_.at(node).log; }

  std::uint32_t version(NodeId node) const override;
  std::int64_t value(NodeId node) const override;

  /// How many entries shorter the node's log is than the leader's, or 0 if it is not shorter.
  /// Entries count once received, even if they are not yet applied.
  std::size_t lag(NodeId node) const;

  bool settled() const override;

  /// The expected latency and staleness of a write while all nodes are up; exact if latencies are
  /// constant.
  Figures law() const;

  /// Whether a leader logged write `a` after write `b`. Their numbers don't tell, because a write
  /// can overtake another on its way to the leader. 0, and a write that no leader has logged, count
  /// as the oldest. Throws std::out_of_range if there is no such write.
  bool is_newer(std::uint32_t a, std::uint32_t b) const {
    return log_order_.at(a) > log_order_.at(b);
  }

  /// How many entries of its log a node's readers see.
  std::size_t applied(NodeId node) const { return nodes_.at(node).applied.visible(now()); }

  /// The number and value of the last write that the node has applied; 0 for none.
  std::uint32_t visible_version(NodeId node) const;
  std::int64_t visible_value(NodeId node) const;

  /// When `write` becomes visible to the node's readers. `never` if the write is not in the node's
  /// log (not yet received, or dropped), or if the node crashed before applying it and is still
  /// down.
  Time visible_at(NodeId node, std::uint32_t write) const;

  /// The age of the oldest entry of the leader's log that the node's readers do not see; 0 if they
  /// see every entry.
  Time lag_time(NodeId node) const;

  /// How many entries of the leader's log the node's readers do not see.
  std::size_t unseen(NodeId node) const;

  // Called by the engine.
  void receive(NodeId from, NodeId to, const SingleLeaderMessage& message);
  void timer(NodeId node, std::uint64_t token);

 private:
  struct Early {
    std::size_t position;
    LogEntry entry;
  };

  // What a client knows of its write or read. It never changes.
  struct WriteRequest {
    NodeId client;
    LogEntry entry;
  };
  struct ReadRequest {
    std::uint32_t needs;
    Time patience;
    bool is_for_leader;  // the node led when the read was sent
  };

  struct WaitingRead {
    std::uint32_t read;
    Time gives_up_at;
  };

  // A log entry whose client the leader has yet to answer.
  struct WaitingWrite {
    std::size_t position;
    Time times_out_at;  // `never` unless the leader is semi-synchronous and has a timeout
  };

  struct Node {
    std::vector<LogEntry> log;  // a prefix of what the leader of `epoch` logged; no write twice
    std::vector<std::size_t> places;   // by write number: its index in `log` plus 1, or 0
    ApplySchedule applied;             // as long as `log`
    std::vector<WaitingRead> waiting;  // empty while the node is down
    std::uint32_t epoch = 1;           // of the leader that it follows; never decreases
    std::vector<Early> early;          // entries of that leader that arrived beyond a gap
    // What the current leader knows of this node as its replica.
    std::size_t confirmed = 0;  // at most the length of their common prefix
    bool greeted = true;        // it has acknowledged the leader's epoch
    Time waiting_since = 0;     // when it last acknowledged new entries, or its retry wait began
  };

  void reconnect(NodeId from, NodeId to) override;
  std::size_t read_count() const override { return reads_.size(); }
  const ReadResult& read_at(std::size_t index) const override { return reads_[index]; }
  bool have_same_writes(NodeId a, NodeId b) const override;

  void send_write(std::uint32_t write);
  bool should_resend(std::uint32_t write) const;
  void receive_answer(std::uint32_t write);

  void accept(const SingleLeaderMessage& message);
  void replicate(LogEntry entry);
  const WaitingWrite* waiting_write(std::size_t position) const;
  void time_acks(WaitingWrite& write);
  void acks_overdue(std::size_t position);
  void leave_degraded();
  void answer_what_is_safe();
  std::size_t copies_needed() const;
  bool behind(NodeId replica) const;
  bool should_ship(NodeId replica) const;
  void ship(NodeId replica);
  void ship_overdue();
  void arm_retry();

  std::optional<std::size_t> position_of(NodeId node, std::uint32_t write) const;
  void append(NodeId node, const LogEntry& entry);
  void take(NodeId node, const SingleLeaderMessage& message);
  void drop_from(NodeId node, std::size_t length);

  void receive_read(NodeId node, std::uint32_t read);
  Time ready_at(NodeId node, const WaitingRead& read) const;
  void serve_or_wait(NodeId node, std::uint32_t read);
  Time all_applied_at(NodeId node) const;
  std::size_t seen_of_leaders_log(NodeId node) const;
  bool misses_write(NodeId node, std::uint32_t read) const;

  void watch_leader();
  std::optional<NodeId> best_replica() const;
  std::optional<Failover> promote_best();
  void record_fate(std::uint32_t write);

  SingleLeaderOptions options_;
  std::vector<Node> nodes_;
  std::vector<WriteRequest> write_requests_;  // by number - 1
  std::vector<ReadRequest> read_requests_;    // by number - 1
  std::vector<bool> has_read_arrived_;        // by number - 1, so that a node ignores duplicates
  Retries retries_;  // with clients_retry, the unanswered writes; each to resend has a timer
  Time failover_due_ = simulation::never;
  Generator apply_rng_;

  // The leader's state. A failover resets it, and a restart doesn't.
  NodeId leader_ = 0;
  std::uint32_t epoch_ = 1;  // the highest of any node
  // In log order. While the leader is up, each lacks copies, and has a timer if it can time out.
  std::vector<WaitingWrite> waiting_writes_;
  std::uint32_t retry_set_ = 0;  // the number of the current retry timer
  bool retry_armed_ = false;     // true whenever should_ship() is for some replica
  bool degraded_ = false;

  // Records for observers.
  std::vector<NodeRead> reads_;
  std::vector<Dropped> dropped_;
  std::vector<std::uint32_t> log_order_{0};  // by write number: `logged_` after it was last logged
  std::uint32_t logged_ = 0;                 // the entries that all leaders have written
  std::optional<Failover> last_failover_;
};

}  // namespace distributed::replication
