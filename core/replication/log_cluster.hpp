#pragma once
// A single-leader replicated log under a network partition: which replica may take over when the
// leader goes silent, and how the logs differ once the partition heals.
//
//   LogClusterOptions options;                          // three nodes, node 0 leads
//   options.promotion = Promotion::timeout_only;
//   LogCluster cluster(options, Generator{42});
//   cluster.partition({{0}, {1, 2}});
//   cluster.advance_to(seconds(10));                    // node 1 times out and also leads
//   cluster.write(0, 500);
//   cluster.write(1, 750);
//   cluster.advance_to(seconds(12));                    // both logged their write
//   cluster.heal();
//   cluster.advance_to(seconds(13));                    // both leaders have compared their logs
//   cluster.contradiction();                            // {0, 1}: these leaders' logs conflict
//   cluster.keep_last_write();                          // or pick a value, as in keep(600)
//
// Which replica may promote itself when its leader falls silent:
//
//   rule           who takes over                                       leaders in a partition
//   timeout only   the first replica to time out                        two
//   majority       the one that gets votes from more than half of all   one, or none
//                  nodes; a leader without a majority steps down
//   Bully          the highest-numbered node that answers               two
//   fencing        the first to time out, after powering off every      one
//                  node that it cannot reach (STONITH)
//
// Ballot decides votes, and BullyProcess decides Bully elections. Heartbeats are not simulated as
// messages. Instead, a replica counts its leader as silent from the moment the leader goes down or
// the link is cut, so an idle cluster has no events. Under the majority rule, a write is
// acknowledged once a majority holds it; under the other rules, immediately. Duplicate messages
// have no effect, and a lost log is resent. A LogCluster can be copied, and the copy behaves
// identically.
//
// Source: M. Kleppmann, "Designing Data-Intensive Applications", O'Reilly, 2017, chapters 5 and 8.

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "../election/ballot.hpp"
#include "../election/bully_process.hpp"
#include "../random/generator.hpp"
#include "../simulation/cluster.hpp"

namespace distributed::replication {

using simulation::NodeId;
using simulation::Time;

/// The rule by which a replica whose leader has fallen silent may become the leader.
enum class Promotion : std::uint8_t { timeout_only, majority, bully, fencing };

struct LogClusterEntry {
  std::uint32_t write = 0;  ///< the write's number; 0 for an entry that resolves a conflict
  std::int64_t value = 0;
  NodeId node = 0;      ///< the leader that logged it
  Time written_at = 0;  ///< when that leader logged it
  std::uint32_t epoch = 0;

  friend bool operator==(const LogClusterEntry&, const LogClusterEntry&) = default;
};

struct LogClusterMessage {
  enum class Kind : std::uint8_t {
    write,
    done,
    refused,
    append,
    append_ack,
    request_vote,
    vote,
    election,
    answer,
    sync
  };
  Kind kind = Kind::write;
  std::uint32_t epoch = 0;
  /// In write, done and refused: the number of the write. In append_ack: how many entries the node
  /// holds. In election and answer: the round.
  std::uint32_t number = 0;
  std::vector<LogClusterEntry> log;
};

struct LogClusterOptions {
  std::size_t nodes = 3;  ///< node 0 leads at first
  Promotion promotion = Promotion::timeout_only;
  Time heartbeat_timeout = simulation::seconds(10);
  /// Each replica waits this much longer than the previous one on its side of the partition, so
  /// that they do not all become candidates at once. It must be longer than the one-way latency.
  Time stagger = simulation::seconds(1);
  /// How long a candidate in a Bully election waits for an answer. It must be longer than a round
  /// trip.
  Time answer_timeout = simulation::seconds(1);
  /// After this time a leader sends its log again to every node that has not acknowledged it. It
  /// must be longer than a round trip.
  Time repeat_after = simulation::seconds(1);
  /// How long it takes to power a node off.
  Time fencing_delay = simulation::seconds(2);
  simulation::Latency link = simulation::Latency::constant(simulation::milliseconds(400));
  simulation::Latency client_link = simulation::Latency::constant(simulation::milliseconds(400));
  std::int64_t initial_value = 0;  ///< what a read returns before any write
};

class LogCluster : public simulation::Cluster<LogClusterMessage> {
 public:
  using Log = std::vector<LogClusterEntry>;
  enum class Role : std::uint8_t { leader, replica, down };

  /// What became of a client's write.
  struct Write {
    std::uint32_t number = 0;
    NodeId at = 0;
    std::int64_t value = 0;
    bool arrived = false;    ///< the node received it and will ignore duplicates
    bool confirmed = false;  ///< the node acknowledged it to the client
    bool refused = false;    ///< the node was not a leader, or a log conflict was unresolved
    /// It was logged, but then dropped from every log or overruled in a conflict.
    bool lost = false;
  };

  /// A fencing operation in progress: node `by` is powering off the nodes that it cannot reach.
  struct Fencing {
    NodeId by = 0;
    Time begun_at = 0;
    Time done_at = 0;
  };

  /// Throws std::invalid_argument unless 2 <= nodes <= 64 and all durations are above 0.
  LogCluster(const LogClusterOptions& options, Generator rng);

  void advance_to(Time time) { simulation_.advance_to(time, *this); }

  /// Whether no message is in flight.
  bool quiet() const { return simulation_.quiet(); }

  /// Whether every leader has replicated its log to the nodes that it can reach. Without a
  /// partition there must also be a leader, and if one was promoted during the last partition,
  /// settled() must hold. Also true while conflicting logs wait for a decision.
  bool caught_up() const;

  /// The number of database nodes, without the client.
  std::size_t size() const { return nodes_.size(); }

  /// The client's network id, which comes after those of the nodes.
  NodeId client() const { return static_cast<NodeId>(nodes_.size()); }

  /// Cuts the links between groups of nodes. Clients still reach every node. Returns false, and
  /// changes nothing, if the network is already partitioned or the logs conflict.
  bool partition(const std::vector<std::vector<NodeId>>& groups);

  /// Heals the partition and powers fenced nodes back on. If there are several leaders, they then
  /// compare logs with `sync` messages, except under the majority rule. Returns false if there is
  /// no partition.
  bool heal();

  /// A client sends a value to a node; returns the number of the write. Throws std::out_of_range
  /// if there is no such node.
  std::uint32_t write(NodeId node, std::int64_t value);

  /// The leaders whose logs conflict after the partition has healed, in ascending order. They
  /// accept no writes until keep() or keep_last_write() resolves the conflict.
  const std::vector<NodeId>& contradiction() const { return contradiction_; }

  // Both functions resolve a conflict, or return false if there is none. Every log then holds the
  // entries of all sides, followed by the decision. Writes that it overrules are lost.

  /// Last write wins, by the leaders' clocks. Ties go to the higher node.
  bool keep_last_write();
  /// Resolves the conflict in favor of `value`. If a leader's log ends with that value, the writes
  /// in that log survive too.
  bool keep(std::int64_t value);

  bool split() const { return split_; }
  Role role(NodeId node) const;
  std::vector<NodeId> leaders() const;

  /// The value that a read of the node would return.
  std::int64_t value(NodeId node) const;
  const Log& log(NodeId node) const { return nodes_.at(node).log; }

  /// The latest leader epoch that the node knows of, counted from 1.
  std::uint32_t epoch(NodeId node) const { return nodes_.at(node).epoch; }

  bool connected(NodeId a, NodeId b) const { return network().connected(a, b); }

  /// The time since the node lost contact with its leader; 0 if it is in contact or is a leader.
  Time silence(NodeId node) const;

  /// The node most recently promoted since the latest partition began, and when. Empty and `never`
  /// if there is none.
  std::optional<NodeId> elected() const { return elected_; }
  Time elected_at() const { return elected_at_; }

  /// Whether the last promotion happened while the network was split.
  bool elected_apart() const { return elected_apart_; }

  /// Whether the cluster has fully recovered from the partition: a single leader knows that all
  /// nodes follow it and hold its log, or the conflict has been resolved.
  bool settled() const { return settled_; }

  const std::optional<Fencing>& fencing() const { return fencing_; }
  const std::vector<Write>& writes() const { return writes_; }

  /// Whether a write may yet be confirmed or refused.
  bool pending(const Write& write) const;

  // Called by the engine.
  void receive(NodeId from, NodeId to, const LogClusterMessage& message);
  void timer(NodeId node, std::uint64_t token);

 private:
  enum class Timer : std::uint8_t { silence, isolation, answer, fence, repeat };
  static constexpr std::uint64_t timers = 5;

  struct Node {
    bool leads = false;
    bool stands = false;  // it is a candidate in its ballot's term
    std::uint32_t epoch = 1;
    election::Ballot ballot{1, 0};
    election::Votes votes;
    election::BullyProcess bully;
    NodeId follows = 0;
    Log log;
    Time silent_since = simulation::never;
    std::vector<std::size_t> held;  // on a leader, how many entries each node has acknowledged
    std::array<std::uint64_t, timers> timer_set{};
  };

  bool reaches(NodeId from, NodeId to) const;
  void send(NodeId from, NodeId to, LogClusterMessage::Kind kind, std::uint32_t epoch,
            std::uint32_t number = 0);

  // Which node leads next: log_cluster_leaders.cpp.
  bool hears_leader(NodeId node) const;
  bool isolated(NodeId node) const;
  void network_changed();
  void listen(NodeId node);
  void set_timer(NodeId node, Timer timer, Time delay);
  void stop_timer(NodeId node, Timer timer);
  void suspect(NodeId node);
  Time next_round(NodeId node) const;
  void stand(NodeId node);
  void take_request(NodeId from, NodeId to, const LogClusterMessage& message);
  void take_vote(NodeId from, NodeId to, const LogClusterMessage& message);
  void take_election(NodeId from, NodeId to, const LogClusterMessage& message);
  void take_answer(NodeId node, const LogClusterMessage& message);
  void act(NodeId node, election::BullyProcess::Next next);
  void fence(NodeId node);
  void power_off_unreachable(NodeId node);
  void promote(NodeId node, std::uint32_t epoch);

  // Replicating and reconciling logs: log_cluster_logs.cpp.
  void send_log(NodeId from, NodeId to, LogClusterMessage::Kind kind, std::uint32_t epoch);
  void broadcast(NodeId node);
  bool lacks(NodeId leader, NodeId node) const;
  void repeat(NodeId leader);
  void take_write(NodeId node, const LogClusterMessage& message);
  void take_append(NodeId from, NodeId to, const LogClusterMessage& message);
  void take_append_ack(NodeId from, NodeId to, const LogClusterMessage& message);
  void follow(NodeId node, NodeId leader, const LogClusterMessage& message);
  void confirm_what_is_safe(NodeId node);
  void compare_leaders();
  void decide(std::optional<NodeId> winner, std::int64_t value);
  void settle();

  LogClusterOptions options_;
  std::vector<Node> nodes_;
  std::vector<Write> writes_;
  std::vector<NodeId> contradiction_;
  std::optional<Fencing> fencing_;
  std::optional<NodeId> elected_;
  Time elected_at_ = simulation::never;
  bool split_ = false, elected_apart_ = false, settled_ = false;
};

}  // namespace distributed::replication
