// The part of the model that runs the scorecard's trials and the goals' crash drill.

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
                [this, kind] { start_trial({kind}, health()); })
        .shown(Shown::in_scene);
  }
  const auto make_switch = [this](Control& control, TrialKind kind) {
    control.shown(Shown::in_scene).on_change([this, kind] {
      if (trial_ && trial_->kind == kind) start_trial({kind}, health());
    });
  };
  make_switch(
      controls_.choice("reads-see", texts::switch_reads, reads_see_, texts::read_guarantees),
      TrialKind::reads);
  const std::string city = fill(texts::switch_geography, {{"name", texts::ben}});
  make_switch(controls_.choice("ben-in", city, ben_in_, texts::cities), TrialKind::geography);

  controls_
      .button("crash-two", texts::crash_two, MarkKind::cut,
              [this] { act([this] { trial_->is_crash_due = true; }); })
      .when([this] { return (is_doomed(0) || is_doomed(1)) && !trial_->is_crash_due; },
            texts::wait_for_ack)
      .shown(Shown::never);

  // A URL can't press a button. Links apply this last, after the switches and the crashes.
  const auto chosen = [this] {
    return std::string_view{trial_ ? texts::switch_of(trial_->kind).test : "none"};
  };
  const auto choose = [this](std::string_view id) {
    for (const TrialKind kind : all_trials) {
      if (id == texts::switch_of(kind).test) return start_trial({kind}, health());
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

bool ReplicationTopologyComparison::is_doomed(NodeId node) const {
  return goal() == TopologyGoal::survive && drill() == Drill::held && node < 2 && is_up(node);
}

bool ReplicationTopologyComparison::is_awaiting_ack() const {
  return drill() != Drill::none && !are_decided(results());
}

void ReplicationTopologyComparison::set_up(NodeId node, bool up) {
  if (!trial_ || trial_->is_drill()) return act([&] { protocol_.set_up(node, up); });
  Health changed = health();
  changed.down[node] = !up;
  start_trial({trial_->kind}, changed);
}

void ReplicationTopologyComparison::start_drill() {
  topology_ = Topology::single_leader;
  start_trial({.drill = Drill::held}, {});
}

void ReplicationTopologyComparison::start_trial(const Trial& trial, const Health& health) {
  World world = world_;
  world.regions = false;
  world.site = World::Site::one_city;
  if (trial.kind == TrialKind::geography)
    world.site = ben_in_ == City::tokyo ? World::Site::tokyo : World::Site::new_york;
  Rules rules = rules_;
  rules.allows_stale_reads = trial.kind == TrialKind::reads && reads_see_ == Reads::stale;
  rules.holds_copies = trial.is_drill();
  use_clusters(world, rules, health);
  trial_ = trial;
  act([&] { send_requests(trial, protocol_); });
}

// The second write waits for the failover, so that it can't be mistaken for a first one that was lost.
void ReplicationTopologyComparison::advance_drill() {
  if (drill() != Drill::held || is_awaiting_ack()) return;
  const bool are_both_down = !is_up(0) && !is_up(1);
  if (std::exchange(trial_->is_crash_due, false)) {
    for (const NodeId node : {NodeId{0}, NodeId{1}}) set_up(node, false);
  } else if (protocol_.single().writes().front().lost) {
    trial_->drill = Drill::lost;
    act([this] { protocol_.release_copies(); });
  } else if (goal() == TopologyGoal::survive && are_both_down &&
             protocol_.has_live_leader(Topology::single_leader)) {
    trial_->drill = Drill::continued;
    act([this] {
      protocol_.release_copies();
      send_requests(*trial_, protocol_);
    });
  }
  record_messages();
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
