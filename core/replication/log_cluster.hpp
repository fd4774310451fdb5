#pragma once
// A single-leader replicated log under network partitions: which replica may take over when the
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
// Whatever fails, and whenever:
//
//   - No log holds a write twice. Duplicate messages have no effect, and lost entries are resent.
//   - Under the majority rule, an epoch has at most one leader, a write is acknowledged only once a
//     majority holds it, a committed write is never lost, and logs never conflict. The other rules
//     acknowledge a write as soon as the leader has logged it.
//   - Under fencing, there is at most one leader at a time, and logs never conflict.
//   - Once nothing more fails, the cluster settles and no write is pending, even if links stay cut.
//     If every node is up and every link works, it then has one leader and agrees(), or else its
//     leaders wait for a decision about their conflict.
//
// An idle cluster has no events, because two things that would go on forever aren't simulated. One
// is heartbeats: a replica counts its leader as silent from the moment the leader goes down or their
// link is cut, in either direction. The other is hopeless elections: a node that has tried once tries
// again only when it could win. Leaders compare their logs only when every link works.
//
// A LogCluster can be copied, and the copy behaves identically.
//
// Sources: M. Kleppmann, "Designing Data-Intensive Applications", O'Reilly, 2017, chapters 5 and 8.
// The majority rule votes as Raft does (election/ballot.hpp), but ranks logs by the epoch of the
// leader that they came from, as in B. Liskov and J. Cowling, "Viewstamped Replication Revisited",
// 2012, section 4.2. A new leader can therefore commit the entries that it inherits.

#include <array>
#include <bitset>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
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
  NodeId node = 0;          ///< the leader that logged it
  Time written_at = 0;      ///< when that leader logged it
  std::uint32_t epoch = 0;  ///< that leader's epoch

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
  /// The sender's epoch or, in a vote, its request and a rejected append's ack, its ballot's term.
  std::uint32_t epoch = 0;
  /// In write, done and refused: the write's number. In append: the position of the first entry. In
  /// append_ack: how many entries the node holds. In election and answer: the round.
  std::size_t number = 0;
  std::int64_t value = 0;              ///< in write
  NodeId leader = 0;                   ///< in election: the leader that the sender has lost
  election::LogPosition log_end{};     ///< in request_vote
  std::vector<LogClusterEntry> log{};  ///< in append: the leader's entries from `number` on
};

/// The message in words, for a transcript: "append at 5, length 2, epoch 3".
std::string describe(const LogClusterMessage& message);

struct LogClusterOptions {
  std::size_t nodes = 3;  ///< node 0 leads at first
  Promotion promotion = Promotion::timeout_only;
  /// How long a replica waits for a silent leader, and a candidate for its votes. It must be longer
  /// than a round trip.
  Time heartbeat_timeout = simulation::seconds(10);
  /// Each replica waits this much longer than the previous one on its side of the partition, so
  /// that they do not all become candidates at once. It must be longer than the one-way latency.
  Time stagger = simulation::seconds(1);
  /// How long a candidate in a Bully election waits for an answer. It must be longer than a round
  /// trip.
  Time answer_timeout = simulation::seconds(1);
  /// After this time a leader resends the entries that a node has not acknowledged. It must be longer
  /// than a round trip.
  Time repeat_after = simulation::seconds(1);
  /// How long it takes to power a node off.
  Time fencing_delay = simulation::seconds(2);
  simulation::Latency link = simulation::Latency::constant(simulation::milliseconds(400));
  simulation::Latency client_link = simulation::Latency::constant(simulation::milliseconds(400));
  std::int64_t initial_value = 0;  ///< what a read returns before any write
};

/// Every function that takes a node throws std::out_of_range if there is no such node. A call that
/// throws changes nothing.
class LogCluster : public simulation::Cluster<LogClusterMessage> {
 public:
  using Log = std::vector<LogClusterEntry>;
  enum class Role : std::uint8_t { leader, replica, down };

  /// What became of a client's write. Only `lost` can turn false again.
  struct Write {
    std::uint32_t number = 0;
    NodeId at = 0;
    std::int64_t value = 0;
    bool arrived = false;  ///< the node received it, and either logged or refused it
    bool refused = false;  ///< the node was not a leader, or a log conflict was unresolved
    /// It counts for reads: it is logged and, under the majority rule, safe from any failover.
    bool committed = false;
    /// It is committed, and the leader that logged it said so before it stopped leading.
    bool confirmed = false;
    /// It was logged, but no log holds it now, or it was overruled in a conflict.
    bool lost = false;
  };

  /// A replica's wait for a heartbeat, after which it tries to take over.
  struct Timeout {
    Time begun_at = 0;
    Time due_at = 0;
  };

  /// A fencing operation in progress: node `by` is powering off the nodes that it cannot reach.
  struct Fencing {
    NodeId by = 0;
    Time begun_at = 0;
    Time done_at = 0;
  };

  /// Throws std::invalid_argument unless 2 <= nodes <= 64 and all durations are above 0.
  LogCluster(const LogClusterOptions& options, Generator rng);

  void advance_to(Time time);
  /// When the next event is due. A change to network() is an event that is due now.
  Time next_event() const;

  /// See Simulation::duplicate(). pending() counts the copy too.
  simulation::Disturbance duplicate(simulation::MessageId message, Time behind = 0);

  /// Whether nothing is left to do: no message is in flight, and no node waits for a timer.
  bool settled() const;
  /// Whether all the nodes that are up have the same log.
  bool agrees() const;

  /// The number of database nodes, without the client.
  std::size_t size() const { return nodes_.size(); }

  /// The client's network id, which comes after those of the nodes.
  NodeId client() const { return static_cast<NodeId>(nodes_.size()); }

  // Links can change at any time. A timeout that is running keeps running for as long as its node
  // hears no leader. These four take effect at once, and return false if they make no difference to
  // any node. A change to network() takes effect with the next write, decision or advance_to().

  bool cut(NodeId a, NodeId b);
  bool restore(NodeId a, NodeId b);
  /// Cuts the links between groups of nodes, and restores those within each. Unlisted nodes form one
  /// more group. Throws std::invalid_argument if a node is listed twice.
  bool partition(const std::vector<std::vector<NodeId>>& groups);
  /// Restores every link, and powers the fenced nodes back on.
  bool heal();

  /// A node keeps its log, its epoch and its vote through a crash, and restarts as a replica.
  void crash(NodeId node);
  void restart(NodeId node);

  /// A client sends a value to a node, once. Returns the write's number; its record is
  /// writes()[number - 1].
  std::uint32_t write(NodeId node, std::int64_t value);
  const std::vector<Write>& writes() const { return writes_; }
  /// Whether a write may yet be confirmed or refused. Once this is false, it stays false. Throws
  /// std::out_of_range if write() didn't return its number.
  bool pending(const Write& write) const;

  /// The leaders whose logs conflict after the partition has healed, in ascending order. They
  /// accept no writes until keep() or keep_last_write() resolves the conflict. If a link is cut or
  /// the leaders change first, the conflict is set aside until they next compare their logs.
  const std::vector<NodeId>& contradiction() const { return contradiction_; }

  // Both functions resolve a conflict, or return false if there is none. Every log then holds the
  // entries of all sides, followed by the decision. Writes that it overrules are lost.

  /// Last write wins, by the leaders' clocks. Ties go to the higher node.
  bool keep_last_write();
  /// Resolves the conflict in favor of `value`. If a leader's log ends with that value, the writes
  /// in that log survive too.
  bool keep(std::int64_t value);

  /// Whether any link between two nodes is cut.
  bool split() const { return links_.is_split; }
  bool connected(NodeId a, NodeId b) const { return network().connected(a, b); }

  Role role(NodeId node) const;
  std::vector<NodeId> leaders() const;
  /// The node itself if it leads, and otherwise the newest leader whose heartbeats it gets. It
  /// ignores a leader that is older than the last one it followed.
  std::optional<NodeId> leader_of(NodeId node) const;

  /// The value that a read of the node would return, which is that of its last committed entry.
  std::int64_t value(NodeId node) const;
  const Log& log(NodeId node) const { return nodes_.at(node).log; }

  /// The epoch in which the node last led or followed, counted from 1.
  std::uint32_t epoch(NodeId node) const { return nodes_.at(node).epoch; }

  /// The time since the node lost contact with its leader; 0 if it is in contact, leads or is down.
  Time silence(NodeId node) const;
  std::optional<Timeout> timeout(NodeId node) const;
  /// Ends a replica's wait for a heartbeat, so that it tries to take over now, even if it can't win.
  /// Returns false if the node is down, leads, hears a leader, or awaits answers or a power cut.
  bool time_out(NodeId node);
  /// Whether a node has timed out and is still waiting for votes, answers or a power cut.
  bool electing() const;

  /// The node most recently promoted, and when. Empty and `never` if there is none.
  std::optional<NodeId> elected() const { return elected_; }
  Time elected_at() const { return elected_at_; }

  /// Of the fencing operations in progress, the one that will be done first.
  std::optional<Fencing> fencing() const;
  /// The node that powered this one off, for as long as it stays off.
  std::optional<NodeId> fenced_by(NodeId node) const { return nodes_.at(node).fenced_by; }

  // Called by the engine.
  void receive(NodeId from, NodeId to, const LogClusterMessage& message);
  void timer(NodeId node, std::uint64_t token);

 private:
  static constexpr std::size_t max_nodes = 64;
  static constexpr Time never = simulation::never;

  enum Timer : std::uint8_t {
    silence_timer,
    isolation_timer,
    answer_timer,
    fence_timer,
    repeat_timer
  };
  static constexpr std::array<Time, 5> no_timers{never, never, never, never, never};

  /// An epoch and its leader. Without votes two leaders can pick the same epoch, so the node's number
  /// breaks the tie. A leader only appends to its log during one reign.
  using Reign = std::pair<std::uint32_t, NodeId>;

  /// What a leader knows of another node, in this reign.
  struct Progress {
    std::size_t held = 0;       // the node has at least this many of the leader's entries
    std::size_t sent = 0;       // held <= sent <= the log's size
    bool has_answered = false;  // since their link last came up
    bool is_due = true;  // the next append starts at `held`, and goes out even if it is empty
  };

  struct Node {
    // These survive a crash.
    std::uint32_t epoch = 1;        // reign() never decreases
    NodeId follows = 0;             // the leader of `epoch`, which may be this node
    Log log;                        // a prefix of that leader's log in that reign
    election::Ballot ballot{1, 0};  // its term is the highest epoch heard of, so at least `epoch`
    std::vector<bool> has_seen;     // by index, the writes that have arrived here

    bool leads = false;              // only while it is up and `follows` is itself
    std::vector<Progress> progress;  // while it leads, one for each node
    std::size_t committed = 0;  // while it leads, the length of the prefix it knows is committed

    Time silent_since = never;     // set exactly while it is up and has no leader_of()
    Time timeout_begun_at = 0;     // when the silence timer was last set
    bool has_tried = false;        // it has stood, voted or stepped down since it went silent
    bool stands = false;           // it is silent, and a candidate in its ballot's term
    election::Votes votes;         // while it stands
    election::BullyProcess bully;  // holds an election exactly while the answer timer is set

    std::array<Time, 5> due = no_timers;  // by Timer; an event at any other time is ignored
    std::optional<NodeId> fenced_by;      // only while it is down

    Reign reign() const { return {epoch, follows}; }
    election::LogPosition log_end() const {
      return {epoch, static_cast<std::uint32_t>(log.size())};
    }
  };

  /// The network as the cluster last saw it.
  struct Links {
    /// Both nodes are up, and their link works both ways. A node that is up reaches itself.
    std::array<std::bitset<max_nodes>, max_nodes> reach{};
    bool is_split = false;

    friend bool operator==(const Links&, const Links&) = default;
  };

  /// What it takes to keep a Write true. No node decides anything from it, or from the Write.
  struct Trail {
    std::vector<simulation::MessageId> messages;  // the request and its duplicates
    std::uint32_t epoch = 0;                      // in which it was logged; 0 if it wasn't
    std::size_t copies = 0;                       // how many logs hold it
    bool is_overruled = false;
  };

  void check(NodeId node) const;
  Links current_links() const;
  bool notice_links();
  bool reaches(NodeId from, NodeId to) const { return links_.reach[from][to]; }
  bool needs_majority() const { return options_.promotion == Promotion::majority; }
  void react();
  void set_timer(NodeId node, Timer timer, Time delay);
  void keep_timer_while(bool is_needed, NodeId node, Timer timer, Time delay);

  // Which node leads next: log_cluster_leaders.cpp.
  void listen(NodeId node);
  void queue_for_takeover(NodeId node);
  bool could_win(NodeId node) const;
  bool may_answer(NodeId node, Reign asker) const;
  void suspect(NodeId node);
  void stand(NodeId node);
  void take_request(NodeId from, NodeId to, const LogClusterMessage& message);
  void take_vote(NodeId from, NodeId to, const LogClusterMessage& message);
  void start_bully_election(NodeId node);
  void take_election(NodeId from, NodeId to, const LogClusterMessage& message);
  void take_answer(NodeId node, const LogClusterMessage& message);
  void finish_fencing(NodeId node);
  void promote(NodeId node, std::uint32_t epoch);
  void enter_reign(NodeId node, Reign reign);

  // Replicating and reconciling logs: log_cluster_logs.cpp.
  bool is_syncing() const;
  bool talks_to(NodeId leader, NodeId node) const;
  bool awaits(NodeId leader, NodeId node) const;
  void replicate(NodeId leader);
  void repeat(NodeId leader);
  void take_write(NodeId node, const LogClusterMessage& message);
  void take_append(NodeId from, NodeId to, const LogClusterMessage& message);
  void take_append_ack(NodeId from, NodeId to, const LogClusterMessage& message);
  void commit(NodeId leader);
  void append(NodeId node, const LogClusterEntry& entry);
  void replace_log(NodeId node, const Log& log);
  void update_lost(std::size_t index);
  void compare_leaders();
  Reign next_reign() const;
  void unite_leaders(const Log& log);
  void decide(std::optional<NodeId> winner, std::int64_t value);

  LogClusterOptions options_;
  std::vector<Node> nodes_;
  Links links_;
  std::vector<NodeId> contradiction_;  // empty, or equal to leaders() while no link is cut
  std::vector<Write> writes_;
  std::vector<Trail> trails_;  // one for each write
  std::optional<NodeId> elected_;
  Time elected_at_ = never;
};

}  // namespace distributed::replication
