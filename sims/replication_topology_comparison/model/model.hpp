#pragma once
// The same write in three topologies: how long the client waits, how long the replicas lag, and
// what happens when a node crashes or two clients write at once.
//
//   Simulate Write, the story ──┐                               ┌─► TopologyOutcome ─┐   view, narrator,
//                               ├─► Clusters (core) ──► Ledger ─┤                    ├─► goals, state()
//   a row's trial ──────────────┘                               └─► TrialResults ────┘   and metrics

#include <bitset>
#include <string>
#include <vector>

#include "replication_topology_comparison/model/clusters.hpp"
#include "replication_topology_comparison/model/outcome.hpp"
#include "replication_topology_comparison/text_lists.hpp"
#include "stage/protocol/database_messages.hpp"
#include "stage/protocol/protocol_model.hpp"
#include "stage/protocol/requests.hpp"

namespace microsims {

/// Milliseconds of run time per millisecond on the network.
inline constexpr int slow_motion = 15;

/// The id that the controls and the state use: "single-leader".
constexpr const char* id_of(Topology topology) {
  return id_of(replication_topology_comparison_texts::topologies, topology);
}
/// "Single-Leader".
constexpr Text title_of(Topology topology) {
  return replication_topology_comparison_texts::topologies[static_cast<int>(topology)].label;
}

/// "Semi-sync".
constexpr Text replication_label(const Rules& rules) {
  return replication_topology_comparison_texts::modes[static_cast<int>(rules.replication)].label;
}

/// "Ann" or "Ben".
constexpr Text name_of_client(std::size_t client) {
  return client == 0 ? replication_topology_comparison_texts::ann
                     : replication_topology_comparison_texts::ben;
}
/// The control with which a client takes a deposit to a node: "ann-to-3".
std::string carry_id(std::size_t client, NodeId node);
/// The button that a row of the scorecard is: "test-latency".
std::string trial_button(TrialKind kind);

struct RejectedDeposit {
  NodeId node;
  Clusters::Rejection why;
};

/// The textbook's ratings of a topology.
std::vector<Metric> scorecard_of(Topology topology);

class ReplicationTopologyComparison
    : public ProtocolModelOf<ReplicationTopologyComparison, Clusters> {
 public:
  explicit ReplicationTopologyComparison(std::uint64_t seed);

  /// The highlighted topology.
  Topology topology() const { return topology_; }
  const World& world() const { return world_; }
  /// The settings. A trial runs under clusters().rules().
  const Rules& rules() const { return rules_; }
  const Clusters& clusters() const { return protocol_; }
  /// The trial that the clusters are running, if any.
  const std::optional<TrialKind>& trial() const { return trial_; }
  /// Only while there is a trial.
  TrialResults results() const { return results_of(*trial_, protocol_); }
  /// The choice that sets the condition which a row's ratings depend on.
  const Control& switch_of(TrialKind kind) const;
  /// Whether it has acknowledged one of the reader's own writes in this run.
  bool has_acknowledged(Topology topology) const {
    return has_acknowledged_[static_cast<std::size_t>(topology)];
  }
  bool is_up(NodeId node) const { return protocol_.up(node); }
  /// Whether all nodes are up and can reach each other.
  bool is_healthy() const;
  std::size_t write_count() const;
  bool full() const { return write_count() >= request_limit; }
  Ledger ledger(Topology topology) const { return {protocol_, topology}; }
  TopologyOutcome outcome(Topology topology) const { return outcome_of(protocol_, topology); }
  Clusters::Payload payload(const Message& message) const;
  /// A trial shows only the messages that decide its result.
  bool is_hidden(const Message& message) const;
  /// The deposit that the highlighted topology turned down, if that was the last event.
  std::optional<RejectedDeposit> rejection() const;
  /// Whether a write would go to this node. For Leaderless, that is a typical quorum until the first write.
  bool is_usual_receiver(Topology topology, NodeId node) const;
  /// Whether every bank has had no deposits, or only two concurrent ones.
  bool has_only_the_race() const;
  /// Whether all three have had those two, and last-write-wins has discarded one where there was a conflict.
  bool has_finished_race() const;

  /// The last write's latency, replication time and share of stale reads, with their expected
  /// values.
  std::vector<Metric> measured(Topology topology) const;

  void state(Json& json) const override;
  /// The highlighted topology's measurements, and how many acknowledged writes all three have lost.
  std::vector<Metric> metrics() const override;
  double time_scale() const override;
  bool is_playing_run() const override { return trial_ || protocol_.is_failover_pending(); }

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override { return database_message_kinds(); }
  std::optional<std::string> why_fault_not_allowed(const Message&, Fault) const override;

 protected:
  void reset_scene() override;
  void declare() override;
  void record_new_events(Milliseconds at) override;

 private:
  /// What a test takes over from the clusters before it.
  struct Health {
    std::bitset<World::nodes> down{};
    NodeId leader = 0;  // in the single-leader database
  };

  explicit ReplicationTopologyComparison(distributed::Generator rng);
  void carry(std::size_t client, NodeId node);
  void declare_hands_on();
  void declare_writes();
  void declare_settings();
  void use_clusters(const World& world, const Rules& rules, const Health& health);
  void act_on_clusters(Callback<void()> action);
  void log_writes(Topology topology, Milliseconds at);
  void log_conflicts(Topology topology, Milliseconds at);
  void log_failover(Milliseconds at);

  void declare_trials();
  Health health() const;
  void set_up(NodeId node, bool up);
  void start_trial(TrialKind kind, const Health& health);
  Rules rules_for(TrialKind kind) const;
  void leave_trial();

  /// What has already been logged about the current clusters.
  struct Logged {
    std::vector<std::uint8_t> writes[3]{};  // for each topology, a set of bits per write
    std::size_t conflicts[3]{};
    bool undecided = false;
    NodeId leader = 0;  // in the single-leader database
  };

  Topology topology_ = Topology::single_leader;
  distributed::Generator rng_;
  World world_;
  Rules rules_;
  Logged logged_;
  std::optional<TrialKind> trial_;
  enum class Leaders { alone, wait } two_leaders_ = Leaders::alone;
  enum class Reads { own_writes, stale } reads_see_ = Reads::own_writes;
  enum class City { tokyo, new_york } ben_in_ = City::tokyo;
  std::bitset<all_topologies.size()> has_acknowledged_;
};

}  // namespace microsims
