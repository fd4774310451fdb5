// The part of the model that starts a trial on the clusters, and records its results.

#include "replication_topology_comparison/model/model.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = replication_topology_comparison_texts;

std::string trial_button(TrialKind kind) {
  return phrase({"test-", texts::switch_of(kind).test});
}

void ReplicationTopologyComparison::declare_trials() {
  std::vector<Option> tests{{"none", texts::test_none}};
  for (const TrialKind kind : all_trials) {
    const auto index = static_cast<std::size_t>(kind);
    const texts::RowSwitch& row = texts::switch_of(kind);
    const Text name = texts::scores[index].label;
    tests.push_back({row.test, name});
    controls_
        .button(trial_button(kind), fill(texts::test_row, {{"row", name}}),
                [this, kind] { start_trial(kind); })
        .shown(Shown::in_scene);
    controls_.choice(row.id, row.label, switches_[index], row.positions)
        .shown(Shown::in_scene)
        .on_change([this, kind, index] {
          results_[index].reset();
          if (trial_ && trial_->kind == kind) start_trial(kind);
        });
  }
  const auto can_dare = [this] {
    return is_healthy() && switches_[0] == SwitchPosition::first &&
           rules_.mode == distributed::replication::ReplicationMode::asynchronous;
  };
  controls_.button("dare", texts::dare, [this] { start_trial({.is_dare = true}); })
      .when(can_dare, texts::dare_needs)
      .shown(Shown::never);

  // A URL can't press a button. Links apply this last, after the switches and the crashes.
  const auto chosen = [this] {
    return std::string_view{trial_ ? texts::switch_of(trial_->kind).test : "none"};
  };
  const auto choose = [this](std::string_view id) {
    for (const TrialKind kind : all_trials) {
      if (id == texts::switch_of(kind).test) return start_trial(kind);
    }
    leave_trial();
  };
  controls_.choice("test", texts::test, std::move(tests), chosen, choose).shown(Shown::never);
}

std::bitset<World::nodes> ReplicationTopologyComparison::down_nodes() const {
  std::bitset<World::nodes> down;
  for (const NodeId node : World::all) down[node] = !is_up(node);
  return down;
}

void ReplicationTopologyComparison::set_up(NodeId node, bool up) {
  results_ = {};
  act([&] {
    protocol_.set_up(node, up);
    if (!trial_ || !trial_->is_dare || node != Clusters::leaders[0]) return;
    // The crash has decided the dare, so the peers needn't wait any longer.
    if (!up) return protocol_.sync(Topology::leaderless);
    // Once the leader is back, the dare is over and its copies go out.
    trial_->is_dare = false;
    for (const Topology topology : all_topologies) protocol_.sync(topology);
  });
}

void ReplicationTopologyComparison::start_trial(TrialKind kind) {
  start_trial({kind, switches_[static_cast<std::size_t>(kind)]});
}

void ReplicationTopologyComparison::start_trial(const Trial& trial) {
  use_clusters(world_for(trial, world_), rules_for(trial, rules_), down_nodes());
  trial_ = trial;
  tested_rows_[static_cast<std::size_t>(trial.kind)] = true;
  has_dared_ |= trial.is_dare;
  act([&] { send_requests(trial, protocol_); });
}

void ReplicationTopologyComparison::leave_trial() {
  if (!trial_) return;
  use_clusters(world_, rules_, down_nodes());
  act([] {});
}

std::optional<std::string> ReplicationTopologyComparison::why_fault_not_allowed(const Message&,
                                                                                Fault) const {
  if (!trial_) return std::nullopt;
  return std::string{texts::no_faults_in_test};
}

}  // namespace microsims
