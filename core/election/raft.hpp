#pragma once
// Raft: a majority elects at most one leader per term, and the followers replicate its log.
//
//   Raft raft(RaftOptions{}, Generator{42});
//   raft.advance_to(seconds(1));
//   raft.write(*raft.leader());              // appends an entry in the leader's term
//   raft.network().partition({{0, 1}, {2, 3, 4}});
//   raft.crash(2);
//   raft.promises().broken();                // no safety violation (election/raft_promises.hpp)
//
//                 timeout                 majority of votes
//      follower ----------> candidate ------------------------> leader
//         ^  ^               |  ^ |  timeout: new term             |
//         |  +---------------+  +-+                                |
//         |   hears from this term's leader                        |
//         +--- sees a higher term, or a majority stops answering --+
//
// A new leader starts its term with a no-op entry, because it can commit entries from earlier terms
// only by committing one from its own (section 5.4.2). With pre-vote, a node first asks whether it
// would win, and increments its term only if a majority says yes (dissertation, section 9.6). A
// leader steps down if it stops hearing from a majority (section 6.2).
//
// Source: D. Ongaro and J. Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX
// ATC 2014; D. Ongaro, "Consensus: Bridging Theory and Practice", Stanford, 2014.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "../random/generator.hpp"
#include "../simulation/cluster.hpp"
#include "message.hpp"
#include "raft_promises.hpp"

namespace distributed::election {

using simulation::Time;

enum class RaftRole : std::uint8_t {
  follower,
  pre_candidate,  ///< asks whether it would win before it starts an election (pre-vote)
  candidate,
  leader
};

/// Rules of Raft that can be left out, to see what they prevent.
enum class RaftRule : std::uint8_t {
  none,
  durable_votes,  ///< a node remembers its vote across a restart
  log_in_votes,   ///< a node never votes for a candidate whose log is behind its own
  log_in_appends  ///< entries are accepted only if the preceding entry matches
};

struct RaftOptions {
  std::size_t nodes = 5;  ///< 1 ... 64
  /// Election timeouts are uniform over [low, high); the defaults are the paper's.
  Time timeout_low = simulation::milliseconds(150);
  Time timeout_high = simulation::milliseconds(300);
  Time heartbeat_interval = simulation::milliseconds(50);
  simulation::Latency latency = simulation::Latency::constant(simulation::milliseconds(10));
  double loss = 0;  ///< probability that a message is lost
  bool pre_vote = false;
  RaftRule left_out = RaftRule::none;
};

class Raft : public simulation::Cluster<ElectionMessage> {
 public:
  /// An election that was won: its term, the winner and the time of the win.
  struct Victory {
    std::uint32_t term;
    NodeId leader;
    Time at;
  };

  /// Every node starts as a follower in term 0, with an empty log and a running election timeout.
  /// Throws std::invalid_argument unless 1 <= nodes <= 64, 0 < timeout_low <= timeout_high,
  /// heartbeat_interval > 0 and 0 <= loss <= 1.
  Raft(const RaftOptions& options, Generator rng);

  /// Handles every event up to and including `time`.
  void advance_to(Time time) { simulation_.advance_to(time, *this); }

  std::size_t size() const { return nodes_.size(); }

  void crash(NodeId node);

  /// Starts a crashed node as a follower with the term, vote and log that it had written to disk.
  void restart(NodeId node);

  /// A client sends a write to a node, which appends it to its log. Returns the write's number, from
  /// 1. Returns 0, and appends nothing, if the node is down or is not a leader.
  std::uint32_t write(NodeId node);

  /// What has become of a write, as an observer sees it. Once `committed` or `lost`, it stays so.
  /// Throws std::out_of_range for a number that write() didn't return.
  enum class Fate : std::uint8_t { pending, committed, lost };
  Fate fate(std::uint32_t write) const;

  /// Whether the nodes that are up have the same log.
  bool agrees() const;

  /// Whether only heartbeats are left: a majority is up, and all of those nodes follow one leader and
  /// know that its whole log is committed.
  bool settled() const;

  /// Gives a node a log and a term without simulating how it got them. The state must be one that
  /// Raft could reach: a majority must know of every term that had a leader.
  void set_past(NodeId node, const Log& log, std::uint32_t term);

  /// Restarts the node's election timeout so that it expires after exactly `delay`. No effect on a
  /// leader or a node that is down.
  void set_timeout(NodeId node, Time delay);

  /// Takes effect at the next election timeout.
  void set_pre_vote(bool on) { options_.pre_vote = on; }

  RaftRole role(NodeId node) const { return nodes_.at(node).role; }
  std::uint32_t term(NodeId node) const { return nodes_.at(node).ballot.term; }
  const Log& log(NodeId node) const { return nodes_.at(node).log; }

  /// How many entries the node knows to be committed.
  std::uint32_t committed(NodeId node) const { return nodes_.at(node).committed; }

  /// The candidate that the node voted for in its term.
  std::optional<NodeId> vote(NodeId node) const { return nodes_.at(node).ballot.voted_for; }

  /// For a candidate, the nodes that voted for it. For a leader, the nodes that have voted for it
  /// or responded to it since waits_since(). Both include the node itself.
  const Votes& backers(NodeId node) const { return nodes_.at(node).backers; }

  /// When the node's election timeout expires, and when it started. A leader steps down at its
  /// deadline unless a majority has responded. The deadline is simulation::never for a node that is
  /// down.
  Time deadline(NodeId node) const { return nodes_.at(node).deadline; }
  Time waits_since(NodeId node) const { return nodes_.at(node).waits_since; }

  /// The nodes that are up and believe that they lead. There are several while an old leader has
  /// not heard of the new term.
  std::vector<NodeId> leaders() const;

  /// The node in leaders() with the highest term.
  std::optional<NodeId> leader() const;

  /// Every election won, in order.
  const std::vector<Victory>& victories() const { return victories_; }

  /// The number of elections started.
  std::uint64_t campaigns() const { return campaigns_; }

  const RaftPromises& promises() const { return promises_; }

  std::uint64_t events() const { return simulation_.handled(); }

  // Called by the engine.
  void receive(NodeId from, NodeId to, const ElectionMessage& message);
  void timer(NodeId node, std::uint64_t token);

 private:
  /// What a leader knows of another node's log.
  struct Progress {
    std::uint32_t held = 0;  // how many entries are known to match (matchIndex)
    std::uint32_t next = 0;  // how many entries precede the next one to send (nextIndex - 1)
  };

  struct Node {
    RaftRole role = RaftRole::follower;
    Ballot ballot;
    Log log;
    std::size_t checked = 0;  // this many entries haven't changed since promises_ last saw the log
    std::uint32_t committed = 0;
    Votes backers;
    std::vector<Progress> others;  // used only while the node is leader
    Time heard_leader = -simulation::end_of_time;
    std::uint64_t timer_set = 0;  // only the timer that was set last counts
    Time timer_due = simulation::never;
    Time deadline = simulation::never, waits_since = 0;
  };

  bool backed_by_majority(NodeId node) const;
  void restart_timeout(NodeId node);
  void wait(NodeId node, Time delay);
  void set_timer(NodeId node, Time delay);
  void step_down(NodeId node, std::uint32_t term);
  void ask_for(NodeId node, Kind request, RaftRole role);
  void campaign(NodeId node);
  void win(NodeId node);
  void take_request(NodeId from, NodeId to, const ElectionMessage& message);
  void take_entries(NodeId from, NodeId to, const ElectionMessage& message);
  void take_ack(NodeId from, NodeId to, const ElectionMessage& message);
  void commit(NodeId node);
  void send_entries(NodeId node, NodeId to);
  void broadcast_entries(NodeId node);
  void reply(NodeId from, NodeId to, Kind kind);
  void judge(NodeId node);

  RaftOptions options_;
  std::vector<Node> nodes_;
  std::vector<Victory> victories_;
  RaftPromises promises_;
  std::uint64_t campaigns_ = 0;
  std::vector<LogPosition> writes_;  // where each write was appended, by number - 1
};

}  // namespace distributed::election
