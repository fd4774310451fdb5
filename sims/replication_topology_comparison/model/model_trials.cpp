// The part of the model that runs the scorecard's trials and the goals' crash drill.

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
  const auto declare_switch = [this](TrialKind kind, Text label, const Named(&positions)[2]) {
    controls_
        .choice(texts::switch_of(kind).id, label, switches_[static_cast<std::size_t>(kind)],
                positions)
        .shown(Shown::in_scene)
        .on_change([this, kind] {
          if (trial_ && trial_->kind == kind) return start_trial(kind, health());
          if (has_tested(kind)) measure_tested_rows();
        });
  };
  declare_switch(TrialKind::reads, texts::switch_reads, texts::read_guarantees);
  declare_switch(TrialKind::geography, texts::switch_geography, texts::cities);

  declare_goals({{{"goal-compare", texts::goal_compare},
                  {"goal-lose", texts::goal_lose},
                  {"goal-survive", texts::goal_survive}}});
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
      if (id == texts::switch_of(kind).test) return start_trial(kind, health());
    }
    leave_trial();
  };
  controls_.choice("test", texts::test, std::move(tests), chosen, choose).shown(Shown::never);
}

void ReplicationTopologyComparison::enter_goal() {
  if (has_drill_goal()) {
    rules_.replication = Replication::asynchronous;
    return start_trial(TrialKind::latency, {});
  }
  if (goal() == TopologyGoal::compare) {
    trial_.reset();
    tested_rows_.reset();
  } else if (drill() == Drill::none) {
    return;
  }
  use_clusters(world_, rules_, {});
}

ReplicationTopologyComparison::Health ReplicationTopologyComparison::health() const {
  Health now{.leader = protocol_.single().leader()};
  for (const NodeId node : World::all) now.down[node] = !is_up(node);
  return now;
}

bool ReplicationTopologyComparison::has_tested(TrialKind row) const {
  if (tested_rows_[static_cast<std::size_t>(row)]) return true;
  return trial_ && trial_->kind == row && !trial_->is_drill() && are_decided(*results(row));
}

bool ReplicationTopologyComparison::contradicts_rating(TrialKind row) const {
  const auto [single, multi, leaderless] = results(row).value_or(TrialResults{});
  return single.contradicts_rating || multi.contradicts_rating || leaderless.contradicts_rating;
}

bool ReplicationTopologyComparison::is_doomed(NodeId node) const {
  return goal() == TopologyGoal::survive && drill() == Drill::held && node < 2 && is_up(node);
}

// A crash this early would make the client resend the write, and prove nothing.
bool ReplicationTopologyComparison::is_drill_starting() const {
  return drill() == Drill::held && !protocol_.has_had_crash() && moving();
}

void ReplicationTopologyComparison::set_up(NodeId node, bool up) {
  if (trial_ && !trial_->is_drill()) {
    Health changed = health();
    changed.down[node] = !up;
    return start_trial(trial_->kind, changed);
  }
  act([&] {
    protocol_.set_up(node, up);
    if (trial_) advance_drill(node);
    measure_tested_rows();
  });
}

void ReplicationTopologyComparison::crash_if_due() {
  if (!trial_ || !trial_->is_crash_due || is_drill_starting()) return;
  trial_->is_crash_due = false;
  for (const NodeId node : World::all) {
    if (is_doomed(node)) set_up(node, false);
  }
  record_messages();
}

void ReplicationTopologyComparison::advance_drill(NodeId toggled) {
  if (drill() != Drill::held || (toggled == 0 && is_up(0))) {
    trial_->drill = Drill::over;
    protocol_.release_copies();
  } else if (goal() == TopologyGoal::survive && !is_up(0) && !is_up(1)) {
    trial_->drill = Drill::continued;
    protocol_.release_copies();
    send_requests(*trial_, protocol_);
  }
}

void ReplicationTopologyComparison::start_trial(TrialKind kind, Health health) {
  Trial trial{kind, switches_[static_cast<std::size_t>(kind)]};
  if (kind == TrialKind::latency && has_drill_goal()) {
    trial.drill = Drill::held;
    health = {};
  }
  use_clusters(world_for(trial, world_), rules_for(trial, rules_), health);
  trial_ = trial;
  act([&] { send_requests(trial, protocol_); });
}

void ReplicationTopologyComparison::leave_trial() {
  if (!trial_) return;
  use_clusters(world_, rules_, health());
  act([] {});
}

// No test has a cut cable, a failover is about to change every result, and a drill's crash is its own.
void ReplicationTopologyComparison::measure_tested_rows() {
  const bool is_measurable =
      !protocol_.is_cable_cut() && !protocol_.is_failover_pending() && drill() == Drill::none;
  for (const TrialKind kind : all_trials) {
    if (trial_ && trial_->kind == kind) continue;
    const auto row = static_cast<std::size_t>(kind);
    results_[row].reset();
    if (!tested_rows_[row] || !is_measurable) continue;
    const Trial trial{kind, switches_[row]};
    distributed::Generator rng = rng_;
    results_[row] = measure(
        trial, clusters_for(world_for(trial, world_), rules_for(trial, rules_), health(), rng));
  }
}

std::optional<std::string> ReplicationTopologyComparison::why_fault_not_allowed(const Message&,
                                                                                Fault) const {
  if (!trial_) return std::nullopt;
  return std::string{texts::no_faults_in_test};
}

}  // namespace microsims
