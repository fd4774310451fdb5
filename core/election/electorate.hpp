#pragma once
// A cluster that elects its leader with Raft or Bully, observed from outside: which node leads,
// what happened, how long an election took, and when the cluster is idle.
//
//   Electorate nodes({.algorithm = ElectionAlgorithm::raft}, Generator{42});   // a node leads
//   nodes.crash(*nodes.leader());
//   while (!nodes.settled()) nodes.advance_to(nodes.next_event());
//   nodes.elections().back().took;                  // 334 ms
//   nodes.take_events();                            // stood, elected, ...
//
// Heartbeats never stop, so the cluster counts as idle (settled()) once every node that a leader can
// reach follows it and its other followers have timed out, once it is certain that no node can be
// elected, or 3 s after the last outside change. It is never idle within 300 ms of such a change,
// while a message is in flight, or while a node is still flapping.
//
// The timing is that of Ongaro's experiment (election/failover_times.hpp): messages take 30 to
// 40 ms, and election timeouts are 300 to 600 ms.

#include <cstdint>
#include <optional>
#include <vector>

#include "bully.hpp"
#include "raft.hpp"

namespace distributed::election {

enum class ElectionAlgorithm : std::uint8_t { raft, bully };

/// The scenario that a run starts in.
enum class Situation : std::uint8_t {
  leader_leads,     ///< a healthy cluster with a leader
  split_vote,       ///< the leader is down, and all others time out at the same instant
  stale_candidate,  ///< the leader is down; the first node to time out lacks a committed entry
  flapping_node,    ///< a follower is cut off and reconnected, twice
  two_sides,        ///< a network partition with a majority on one side
  three_sides       ///< a three-way network partition in which no side has a majority
};

struct ElectionEvent {
  enum Kind : std::uint8_t {
    asked,      ///< `node` asks whether it would win (a pre-vote)
    stood,      ///< `node` becomes a candidate in `term`
    behind,     ///< like `stood`, but its log is too far behind to win a majority
    elected,    ///< `node` leads now
    deposed,    ///< `node` no longer leads, though it is up
    committed,  ///< the client's `write` is committed
    given_up,   ///< `node` dropped `write`, which was never committed
    cut_off,    ///< a flapping `node` lost its links
    back        ///< a flapping `node` has its links again
  };
  Kind kind;
  Time at;
  NodeId node;
  /// The node's term. In Bully, the value of allegiance().
  std::uint32_t term = 0;
  std::uint32_t write = 0;
};

class Electorate {
 public:
  struct Settings {
    ElectionAlgorithm algorithm = ElectionAlgorithm::raft;
    std::uint32_t nodes = 5;  ///< 3 to 64
    bool pre_vote = false;    ///< Raft only; set_pre_vote() can change it during a run
  };

  /// Starts with the situation already set up. take_events() omits the events of the setup. Throws
  /// std::invalid_argument unless there are 3 to 64 nodes.
  Electorate(const Settings& settings, Generator rng,
             Situation situation = Situation::leader_leads);

  const Settings& settings() const { return settings_; }
  void set_pre_vote(bool on);

  /// The cluster of the selected algorithm, with its messages and its network.
  const simulation::Cluster<ElectionMessage>& cluster() const;
  simulation::Cluster<ElectionMessage>& cluster();
  /// Both clusters exist, but only the one selected by settings().algorithm runs.
  const Raft& raft() const { return raft_; }
  const Bully& bully() const { return bully_; }
  bool is_raft() const { return settings_.algorithm == ElectionAlgorithm::raft; }

  NodeId size() const { return settings_.nodes; }
  Time now() const { return cluster().now(); }
  bool settled() const { return settled_; }
  /// Whether every node that is up follows a leader that it will keep, as far as its links allow.
  bool agrees() const;
  /// Whether the cluster is idle without an agreed leader, because more elections would fail in the
  /// same way.
  bool undecided() const { return settled_ && !agreed_; }
  /// When the next event is due. It may have no visible effect.
  Time next_event() const;
  /// Simulates up to and including `time`, even if the cluster becomes idle before then.
  void advance_to(Time time);

  // Changes from outside. Those that take a node throw std::out_of_range if there is no such node.

  void crash(NodeId node);
  void restart(NodeId node);
  /// No effect if no node leads.
  void crash_leader();
  /// Restarts the lowest-numbered node that is down. No effect if all nodes are up.
  void restart_any();
  void cut(NodeId a, NodeId b, bool cut);
  /// Restores all links.
  void heal();
  /// A client sends a write to every node that believes that it leads. No effect in Bully, whose
  /// nodes have no log.
  void write();
  /// A client sends a write to one node. No effect on the logs unless it acts as a Raft leader.
  void write_to(NodeId node);
  /// Leaves the idle state, so that events are tracked again.
  void wake();
  /// Restarts a node's timeout so that it expires after exactly `delay`.
  void set_timeout(NodeId node, Time delay);

  bool up(NodeId node) const { return cluster().up(node); }
  bool linked(NodeId a, NodeId b) const { return cluster().network().connected(a, b); }
  bool all_up() const { return !first_down(); }
  /// Whether no link is cut.
  bool is_whole() const;

  enum class Role : std::uint8_t { leader, follower, candidate, down };
  Role role(NodeId node) const;
  /// The leader of the highest term; in Bully the one with the highest number.
  std::optional<NodeId> leader() const;
  std::vector<NodeId> leaders() const;
  /// In Raft, the node's term. In Bully, 1 plus the number of the coordinator that the node
  /// follows, or 0 if it follows none. Nodes that agree return the same value.
  std::uint32_t allegiance(NodeId node) const;
  /// The fraction of the node's election timeout that has elapsed, 0 to 1. It is 0 for a leader and
  /// for a node that is down.
  double waited(NodeId node) const;

  /// Whether no majority can vote for this node because too many logs are ahead of its own.
  bool is_behind(NodeId node) const;

  struct Election {
    std::uint32_t term;  ///< always 0 in Bully
    NodeId winner;
    Time took;  ///< the time from the most recent crash, restart or link change to the win
  };
  const std::vector<Election>& elections() const { return elections_; }

  /// Bully's actual and expected message counts since the last crash, partition or recovery. The
  /// expected count assumes that each process that held an election asked all higher ones, that
  /// those that are up answered, and that the highest notified all lower ones. It is empty while a
  /// link is cut.
  BullyMessages bully_messages() const;
  std::optional<BullyMessages> bully_messages_by_law() const;

  /// The events since the last call.
  std::vector<ElectionEvent> take_events();

 private:
  struct Seen {
    Role role = Role::follower;
    std::uint32_t allegiance = 0, committed = 0;  // the first `committed` entries never change
    Log log;
  };
  /// The schedule of a flapping node.
  struct Flaps {
    NodeId node = 0;
    int left = 0;
    Time next = simulation::never;
  };

  std::optional<NodeId> first_down() const;
  void begin(Situation situation, NodeId leader);
  void settle();
  void isolate(NodeId node, bool cut);
  void split(NodeId sides, NodeId first);
  void look();
  void look_at(NodeId node);
  void emit(ElectionEvent::Kind kind, NodeId node, std::uint32_t write = 0);
  bool is_hopeless() const;
  bool has_timeout_coming() const;
  bool reaches_majority(NodeId node) const;
  void upset();
  void flap();

  Settings settings_;
  Raft raft_;
  Bully bully_;
  std::vector<Seen> seen_;
  std::vector<Election> elections_;
  std::vector<ElectionEvent> events_;
  BullyMessages messages_before_;
  Votes stood_;  // the nodes that have been candidates since the last fault or recovery
  Flaps flaps_;
  Time upset_at_ = 0, woken_at_ = 0;
  std::uint32_t candidacies_ = 0;  // elections and pre-votes started since the last wake()
  bool settled_ = false, agreed_ = false;
};

}  // namespace distributed::election
