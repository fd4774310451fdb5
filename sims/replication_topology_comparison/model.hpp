#pragma once
// The same write in three topologies: how long the client waits, how long the replicas lag, and
// what happens when a node crashes or two clients write at once.
//
//   controls ──► Clusters (three databases) ──► Ledger ──► TopologyOutcome ──► scene, status, description
//   a row of the scorecard ──► Trial ──► TrialResult ──► the same three

#include <array>
#include <string>
#include <vector>

#include "replication_topology_comparison/clusters.hpp"
#include "replication_topology_comparison/outcome.hpp"
#include "replication_topology_comparison/text_lists.hpp"
#include "stage/model/self_narrating.hpp"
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

/// "Ann" or "Ben".
constexpr Text name_of_client(std::size_t client) {
  return client == 0 ? replication_topology_comparison_texts::ann
                     : replication_topology_comparison_texts::ben;
}
/// The control with which a client takes a deposit to a node: "ann-to-3".
std::string carry_id(std::size_t client, NodeId node);
/// The button that a row of the scorecard is: "test-latency".
std::string trial_button(TrialKind kind);

class ReplicationTopologyComparison
    : public ProtocolModelOf<ReplicationTopologyComparison, Clusters>,
      public SelfNarrating {
 public:
  explicit ReplicationTopologyComparison(std::uint64_t seed);

  /// The highlighted topology.
  Topology topology() const { return topology_; }
  const World& world() const { return world_; }
  const Rules& rules() const { return rules_; }
  const Clusters& clusters() const { return protocol_; }
  /// While there is a trial, the scene shows it instead of the clusters, as of their now().
  const std::optional<Trial>& trial() const { return trial_; }
  bool is_up(NodeId node) const;
  distributed::replication::Role role(Topology topology, NodeId node) const;
  /// Whether a crash by hand should start a trial. It doesn't interrupt a run that a URL has set up.
  bool should_test_crash() const;
  Ledger ledger(Topology topology) const { return {protocol_, topology}; }
  TopologyOutcome outcome(Topology topology) const {
    return outcome_of(protocol_, rules_, topology);
  }
  Clusters::Payload payload(const Message& message) const;
  /// Why this node of the highlighted topology turned down a deposit, if that was the last event.
  Clusters::Rejection rejection_by(NodeId node) const;
  /// Whether a write would go to this node, from either client if none is given. For Leaderless, that
  /// is a typical quorum, and only until the first write.
  bool is_usual_receiver(Topology topology, NodeId node, std::optional<std::size_t> client) const;
  /// Whether every bank has had no deposits, or only two concurrent ones.
  bool has_only_the_race() const;
  /// Whether all three have had those two, and have finished with them.
  bool has_finished_race() const;

  /// The panel's `note` in state(), which refers to writes by number. Empty if nothing is unusual.
  std::string note(Topology topology) const;
  /// What the topology's current settings mean, in a sentence or two.
  std::string explanation(Topology topology) const;
  /// The last write's latency, replication time and share of stale reads, with their expected
  /// values.
  std::vector<Metric> measured(Topology topology) const;

  void state(Json& json) const override;
  /// The highlighted topology's measurements, and how many acknowledged writes it has lost.
  std::vector<Metric> metrics() const override;
  std::string describe() const override;
  SceneSummary summary() const override;
  std::optional<std::string> response() const override;
  std::string describe_experiments() const override;
  StatusLine status_line() const override;
  double time_scale() const override;

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override { return database_message_kinds(); }
  std::optional<std::string> why_fault_not_allowed(const Message&, Fault) const override;

 protected:
  Time next_event_time() const override;
  void declare() override;
  void record_new_events(Milliseconds at) override;

 private:
  explicit ReplicationTopologyComparison(distributed::Generator rng);
  ReplicationTopologyComparison(const World& world, distributed::Generator rng);
  std::size_t write_count() const;
  bool full() const { return write_count() >= request_limit; }
  bool is_healthy() const;
  bool are_both_leaders_up() const;
  std::optional<double> latency_ms(Topology topology) const;
  bool have_leaders_overlapped() const;
  std::string news() const;
  std::string news_of_write(Topology topology) const;
  Text sentence_about_write(Topology topology) const;
  Text sentence_in_flight(Topology topology) const;
  Text sentence_about_loss(Topology topology) const;
  Text sentence_with_ack(Topology topology) const;
  Text sentence_without_ack(Topology topology) const;
  void carry(std::size_t client, NodeId node);
  void declare_hands_on();
  void declare_writes();
  void declare_settings();
  void start_over();
  void use_clusters(Clusters fresh);
  void act_on_clusters(Callback<void()> action);
  void log_writes(Topology topology, Milliseconds at);
  void log_conflicts(Topology topology, Milliseconds at);
  void log_failover(Milliseconds at);

  void declare_trials();
  std::bitset<World::nodes> down_nodes() const;
  void set_up(NodeId node, bool up);
  void simulate_write();
  void start_trial(TrialKind kind, std::bitset<World::nodes> down,
                   std::optional<Topology> only = {});
  void leave_trial();
  void log_trial(Milliseconds at);
  double trial_time_scale() const;
  StatusLine trial_status() const;

  /// What has already been logged about the current clusters.
  struct Logged {
    std::vector<std::uint8_t> writes[3];  // for each topology, a set of bits per write
    std::size_t conflicts[3]{};
    bool undecided = false;
    NodeId leader = 0;  // in the single-leader database
    MessageNumber trial_messages = 0;
  };

  Topology topology_ = Topology::single_leader;
  distributed::Generator rng_;
  World world_;
  Rules rules_;
  Logged logged_;
  std::optional<Trial> trial_;
  std::array<SwitchPosition, all_trials.size()> switches_{};
  std::bitset<all_trials.size()> tested_rows_;
  bool has_tested_crash_ = false;
};

}  // namespace microsims
