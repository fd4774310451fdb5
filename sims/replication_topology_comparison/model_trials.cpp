// The part of the model that starts a trial and plays it back. Meanwhile the clusters are empty and
// idle, and only keep the time.

#include "replication_topology_comparison/model.hpp"
#include "replication_topology_comparison/trial_words.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = replication_topology_comparison_texts;

void ReplicationTopologyComparison::declare_trials() {
  const std::size_t first = controls_.all().size();
  std::vector<Option> tests{{"none", texts::test_none}};
  for (const TrialKind kind : all_trials) {
    const texts::RowSwitch& row = texts::switch_of(kind);
    const Text name = texts::scores[static_cast<std::size_t>(kind)].label;
    tests.push_back({row.test, name});
    controls_.button(trial_button(kind), fill(texts::test_row, {{"row", name}}),
                     [this, kind] { start_trial(kind, down_nodes()); });
    controls_.choice(row.id, row.label, switches_[static_cast<std::size_t>(kind)], row.positions)
        .changed = [this, kind] {
      if (trial_ && trial_->setup.kind == kind) start_trial(kind, down_nodes());
    };
  }
  controls_.place(ControlPlace::picture, first);

  // A URL can't press a button. Links apply this last, after the switches and the crashes.
  const auto chosen = [this] {
    return std::string_view{trial_ ? texts::switch_of(trial_->setup.kind).test : "none"};
  };
  const auto choose = [this](std::string_view id) {
    for (const TrialKind kind : all_trials) {
      if (id == texts::switch_of(kind).test) return start_trial(kind, down_nodes());
    }
    leave_trial();
  };
  controls_.choice("test", texts::test, std::move(tests), chosen, choose).place =
      ControlPlace::parameter;
}

std::string trial_button(TrialKind kind) {
  return phrase({"test-", texts::switch_of(kind).test});
}

bool ReplicationTopologyComparison::is_up(NodeId node) const {
  return trial_ ? !trial_->setup.down[node] : protocol_.up(node);
}

std::bitset<World::nodes> ReplicationTopologyComparison::down_nodes() const {
  std::bitset<World::nodes> down;
  for (const NodeId node : World::all) down[node] = !is_up(node);
  return down;
}

distributed::replication::Role ReplicationTopologyComparison::role(Topology topology,
                                                                   NodeId node) const {
  using distributed::replication::Role;
  if (!trial_ || topology == Topology::leaderless) return protocol_.of(topology).role(node);
  return trial_->of(topology).leads(node) ? Role::leader : Role::replica;
}

bool ReplicationTopologyComparison::should_test_crash() const {
  const Rules usual{.skips_down_nodes = rules_.skips_down_nodes};
  return !trial_ && is_healthy() && rules_ == usual && !world_.regions;
}

void ReplicationTopologyComparison::set_up(NodeId node, bool up) {
  if (!trial_) return act([&] { protocol_.set_up(node, up); });
  auto down = down_nodes();
  down[node] = !up;
  start_trial(trial_->setup.kind, down);
}

// The clusters have other rules for failover, so they would contradict the crowns on screen.
void ReplicationTopologyComparison::simulate_write() {
  if (trial_ && down_nodes().any()) return start_trial(TrialKind::latency, down_nodes(), topology_);
  act_on_clusters([this] { protocol_.write(topology_); });
}

[[gnu::noinline]] void ReplicationTopologyComparison::start_trial(TrialKind kind,
                                                                  std::bitset<World::nodes> down,
                                                                  std::optional<Topology> only) {
  const auto row = static_cast<std::size_t>(kind);
  use_clusters({world_, rules_, rng_});
  const TrialSetup setup{kind, switches_[row], down, only};
  act([&] { trial_.emplace(setup); });
  tested_rows_[row] = true;
  has_tested_crash_ |= down.any();
}

void ReplicationTopologyComparison::leave_trial() {
  if (!trial_) return;
  const auto down = down_nodes();
  use_clusters({world_, rules_, rng_});
  for (const NodeId node : World::all) set_up(node, !down[node]);
}

Time ReplicationTopologyComparison::next_event_time() const {
  return trial_ ? trial_->next_event_after(protocol_.now()) : protocol_.next_event();
}

// Called once for each instant at which something happens.
[[gnu::noinline]] void ReplicationTopologyComparison::log_trial(Milliseconds at) {
  using distributed::simulation::Happening;
  const Time now = protocol_.now();
  for (const Topology topology : all_topologies) {
    TrialRun& run = trial_->runs[static_cast<std::size_t>(topology)];
    for (TrialHop& hop : run.hops) {
      const bool is_sent = hop.flight.sent_at == now;
      if (!is_sent && hop.flight.arrives_at != now) continue;
      if (is_sent) hop.flight.id = ++logged_.trial_messages;
      auto flight = hop.flight;
      flight.from = static_cast<NodeId>(Clusters::lane(topology, flight.from));
      flight.to = static_cast<NodeId>(Clusters::lane(topology, flight.to));
      track_message(is_sent ? Happening::sent : Happening::arrived, now, flight,
                    static_cast<std::uint8_t>(hop.kind));
    }
    const bool is_timed = trial_->setup.is_timed() && run.is_answered();
    if ((is_timed ? run.answered_at : run.ended_at) != now || !trial_->setup.includes(topology))
      continue;
    record_.mark(at, MarkKind::settled, "tested",
                 labeled(title_of(topology), result_of(*trial_, topology, now).headline.in_full));
  }
}

std::optional<std::string> ReplicationTopologyComparison::why_fault_not_allowed(const Message&,
                                                                                Fault) const {
  if (!trial_) return std::nullopt;
  return std::string{texts::no_faults_in_test};
}

// Slow enough to follow a hop within a city, and quicker while every message is crossing the ocean.
double ReplicationTopologyComparison::trial_time_scale() const {
  if (trial_->setup.kind == TrialKind::reads) return 0.5;
  for (const TrialRun& run : trial_->runs) {
    for (const TrialHop& hop : run.hops) {
      if (hop.is_in_flight(protocol_.now()) &&
          !trial_->setup.are_overseas(hop.flight.from, hop.flight.to))
        return trial_->setup.kind == TrialKind::geography ? 0.35 : 0.22;
    }
  }
  return 1.2;
}

[[gnu::noinline]] StatusLine ReplicationTopologyComparison::trial_status() const {
  // A crash or a restart reruns the test, which can move a crown from one live node to another.
  if (moving() && has_tested_crash_)
    return {.news = joined(texts::testing_afresh, task_of(*trial_))};
  if (moving()) return {.news = task_of(*trial_)};
  StatusLine status{.news = finding_of(*trial_)};
  for (const TrialKind kind : all_trials) {
    if (status.control.empty() && !tested_rows_[static_cast<std::size_t>(kind)])
      status.control = trial_button(kind);
  }
  const TrialSetup& setup = trial_->setup;
  if (tested_rows_.all() && !setup.only && setup.position == SwitchPosition::first) {
    status.control = texts::switch_of(setup.kind).id;
    status.value = std::string{texts::switch_of(setup.kind).positions[1].id};
  }
  // The rows and their switches look like buttons, but nothing shows that a node is one. These
  // two results agree with their ratings, which leaves the status line room to say so.
  const bool has_room =
      setup.kind >= TrialKind::conflicts && setup.position == SwitchPosition::first;
  if (has_room && !has_tested_crash_) {
    status.words = texts::invite_crash.view();
    status.invitation = Command{node_id(0), false};
  }
  return status;
}

}  // namespace microsims
