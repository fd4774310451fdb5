// The part of the model that runs the scorecard's trials.

#include <utility>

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
    const Text name = texts::scores[static_cast<std::size_t>(kind)].label;
    tests.push_back({texts::switch_of(kind).test, name});
    controls_
        .button(trial_button(kind), fill(texts::test_row, {{"row", name}}),
                [this, kind] { start_trial(kind, health()); })
        .shown(Shown::in_scene);
  }
  const auto make_switch = [this](Control& control, TrialKind kind) {
    control.shown(Shown::in_scene).on_change([this, kind] {
      if (trial_ == kind) start_trial(kind, health());
    });
  };
  make_switch(
      controls_.choice("reads-see", texts::switch_reads, reads_see_, texts::read_guarantees),
      TrialKind::reads);
  make_switch(
      controls_.choice("two-leaders", texts::switch_leaders, two_leaders_, texts::leader_habits),
      TrialKind::latency);
  const std::string city = fill(texts::switch_geography, {{"name", texts::ben}});
  make_switch(controls_.choice("ben-in", city, ben_in_, texts::cities), TrialKind::geography);

  // A URL can't press a button. Links apply this last, after the switches and the crashes.
  const auto chosen = [this] {
    return std::string_view{trial_ ? texts::switch_of(*trial_).test : "none"};
  };
  const auto choose = [this](std::string_view id) {
    for (const TrialKind kind : all_trials) {
      if (id == texts::switch_of(kind).test) return start_trial(kind, health());
    }
    leave_trial();
  };
  controls_.choice("test", texts::test, std::move(tests), chosen, choose).shown(Shown::never);
}

ReplicationTopologyComparison::Health ReplicationTopologyComparison::health() const {
  Health now{.leader = protocol_.single().leader()};
  for (const NodeId node : World::all) now.down[node] = !is_up(node);
  return now;
}

void ReplicationTopologyComparison::set_up(NodeId node, bool up) {
  if (!trial_) return act([&] { protocol_.set_up(node, up); });
  Health changed = health();
  changed.down[node] = !up;
  start_trial(*trial_, changed);
}

// Leaders that wait for replicas have left "Low" behind, which matters more than what two leaders do.
const Control& ReplicationTopologyComparison::switch_of(TrialKind kind) const {
  const bool waits_for_replicas = rules_.replication != Replication::asynchronous;
  if (kind == TrialKind::latency && waits_for_replicas) return *controls().find("replication");
  return *controls().find(texts::switch_of(kind).id);
}

Rules ReplicationTopologyComparison::rules_for(TrialKind kind) const {
  Rules rules = rules_;
  rules.holds_copies = false;
  rules.allows_stale_reads = kind == TrialKind::reads && reads_see_ == Reads::stale;
  rules.leaders_wait = kind == TrialKind::latency && two_leaders_ == Leaders::wait &&
                       rules.replication == Replication::asynchronous;
  return rules;
}

void ReplicationTopologyComparison::start_trial(TrialKind kind, const Health& health) {
  World world = world_;
  world.regions = false;
  world.site = World::Site::one_city;
  if (kind == TrialKind::geography)
    world.site = ben_in_ == City::tokyo ? World::Site::tokyo : World::Site::new_york;
  use_clusters(world, rules_for(kind), health);
  trial_ = kind;
  act([&] { send_requests(kind, protocol_); });
}

void ReplicationTopologyComparison::leave_trial() {
  if (!trial_) return;
  use_clusters(world_, rules_, health());
  act([] {});
}

std::optional<std::string> ReplicationTopologyComparison::why_fault_not_allowed(const Message&,
                                                                                Fault) const {
  if (!trial_) return std::nullopt;
  return std::string{texts::no_faults_in_test};
}

}  // namespace microsims
