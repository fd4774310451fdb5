#pragma once
// A trial is the test behind one row of the scorecard. It sends the same requests to all three
// topologies, each with an empty account, and the model then plays their messages back.
//
// Core's MultiLeader can't fail over, wait for replicas or serve reads, so it can't be held to the same
// rules as SingleLeader. A trial therefore runs one protocol on core's simulator, and the topologies
// differ only in which nodes lead. Tests compare it with core's databases wherever those apply.
//
//   Links      A client's nearest node is 10 ms away, and each further one 2 ms more. Nodes are 14 ms
//              apart, which is the mean of those. The ocean adds 80 ms.
//   Failover   It is over before the trial starts. If a majority of all nodes is up, a crashed leader's
//              first live replica replaces it.
//   Quorums    A write goes to every live node and waits for three. A read asks three.
//   Waiting    A leader that waits needs three copies too, counting its own, and blocks without them.

#include <array>
#include <bitset>
#include <optional>
#include <vector>

#include "replication_topology_comparison/clusters.hpp"

namespace microsims {

/// In the order of the scorecard's rows.
enum class TrialKind : std::uint8_t { latency, reads, conflicts, geography };
inline constexpr std::array all_trials{TrialKind::latency, TrialKind::reads, TrialKind::conflicts,
                                       TrialKind::geography};

/// Each row has a switch with two positions.
enum class SwitchPosition : std::uint8_t { first, second };

struct TrialSetup {
  static constexpr std::size_t quorum = 3;
  static constexpr int reads = 10;

  TrialKind kind = TrialKind::latency;
  SwitchPosition position = SwitchPosition::first;
  std::bitset<World::nodes> down{};
  /// Simulate Write leaves the other two topologies idle.
  std::optional<Topology> only{};

  bool waits_for_replicas() const { return is_switched(TrialKind::latency); }
  bool allows_stale_reads() const { return is_switched(TrialKind::reads); }
  bool merges() const { return is_switched(TrialKind::conflicts); }
  bool is_ben_in_new_york() const { return is_switched(TrialKind::geography); }
  bool is_timed() const { return kind == TrialKind::latency || kind == TrialKind::geography; }
  bool includes(Topology topology) const { return only.value_or(topology) == topology; }
  std::size_t live() const { return World::nodes - down.count(); }
  bool has_majority() const { return live() >= quorum; }
  /// Whether the ocean lies between two nodes or clients.
  bool are_overseas(NodeId a, NodeId b) const;

 private:
  bool is_switched(TrialKind row) const {
    return kind == row && position == SwitchPosition::second;
  }
};

/// A message. Clients are numbered after the nodes, Ann first.
struct TrialHop {
  distributed::simulation::Flight flight;
  distributed::replication::DatabaseMessageKind kind;
  std::int64_t dollars = 0;  // a client's deposit, or the balance that a leader passes on
  std::int64_t balance = 0;  // of the node that receives it, afterward

  bool is_in_flight(Time at) const { return flight.sent_at <= at && at < flight.arrives_at; }
};

/// What one topology did.
struct TrialRun {
  /// The leader that each live node follows, if it has any. A leader follows itself.
  std::array<std::optional<NodeId>, World::nodes> leader_of{};
  std::vector<TrialHop> hops{};  // in the order of sending
  /// For each client, the nodes whose acknowledgments it waited for.
  std::array<std::bitset<World::nodes>, 2> acknowledged_by{};
  Time answered_at = distributed::simulation::never;  // when the last request was, if they all were
  Time copied_at = 0;                                 // when the last node learned of a deposit
  Time ended_at = 0;
  bool has_conflict = false;

  bool is_answered() const { return answered_at != distributed::simulation::never; }
  bool leads(NodeId node) const { return leader_of[node] == node; }
  int leaders() const;
  std::int64_t balance(NodeId node, Time at) const;
  /// The balance on which the live nodes end up.
  std::int64_t final_balance() const;
  int reads_served(NodeId node, Time at) const;
  /// The same for the busiest node.
  int most_reads_served(Time at) const;
};

struct Trial {
  explicit Trial(const TrialSetup& conditions);

  const TrialRun& of(Topology topology) const { return runs[static_cast<std::size_t>(topology)]; }
  /// When a message is next sent or received, or `never`.
  Time next_event_after(Time time) const;
  /// Whether a client had to wait for a node across the ocean.
  bool waited_for_ocean(Topology topology) const;

  TrialSetup setup;
  std::array<TrialRun, 3> runs;
};

}  // namespace microsims
