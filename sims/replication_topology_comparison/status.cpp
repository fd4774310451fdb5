// The status line and the spoken response, outside a trial. The clusters' client is next to a leader,
// so these sentences give no times, which would flatter the leaders.

#include <algorithm>

#include "replication_topology_comparison/model.hpp"
#include "replication_topology_comparison/trial_words.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {
namespace {

namespace texts = replication_topology_comparison_texts;

std::string_view last_command(const Record& record, std::string_view except = "") {
  for (auto mark = record.marks().rbegin(); mark != record.marks().rend(); ++mark) {
    if (mark->command && mark->id != except) return mark->id;
  }
  return {};
}

// Whether a node has fallen behind in Multi-Leader because its leader is down.
bool has_orphaned_replica(const Clusters& clusters) {
  const Ledger ledger{clusters, Topology::multi_leader};
  return std::any_of(World::all.begin(), World::all.end(), [&](NodeId node) {
    return ledger.is_behind(node) && !clusters.up(clusters.multi().leader_of(node));
  });
}

// A node crashes in all three panels, so this covers them all, whichever is highlighted.
std::string news_of_crashes(const Clusters& clusters, std::size_t w) {
  const NodeId leader = clusters.single().leader();
  if (!clusters.up(leader)) return texts::leader_missing;
  const int leaders = clusters.up(Clusters::leaders[0]) + clusters.up(Clusters::leaders[1]);
  const std::size_t live = clusters.leaderless().live();
  return joined(
      fill(texts::leaders_up, {{"node", leader + 1}, {"count", leaders}}),
      fill(live < w ? texts::quorum_lost : texts::quorum_left, {{"w", w}, {"count", live}}));
}

// A row's finding refers to its ratings, its setup and the crashes, so they are spoken while its test runs.
[[gnu::noinline]] std::string spoken_setup_of(const Trial& trial, const Record& record) {
  std::string crashes = crashes_in_words(trial.setup.down);
  if (last_command(record) != trial_button(trial.setup.kind)) return crashes;
  const auto& ratings = texts::scores[static_cast<std::size_t>(trial.setup.kind)].ratings;
  return joined(fill(texts::spoken_ratings,
                     {{"single", ratings[0]}, {"multi", ratings[1]}, {"leaderless", ratings[2]}}),
                joined(task_of(trial), crashes));
}

}  // namespace

StatusLine ReplicationTopologyComparison::status_line() const {
  if (trial_) return trial_status();
  if (full()) return {.news = full_run, .control = "reset"};
  if (record_.marks().empty() && !moving() && is_healthy())
    return {.news = texts::opening, .control = "simulate-write"};
  StatusLine status{.news = news(), .control = "simulate-write"};
  if (tested_rows_.none() && !moving() && should_test_crash() &&
      outcome(topology_).kind == TopologyOutcome::replicated) {
    status.words = texts::invite_test.view();
    status.invitation = Command{trial_button(TrialKind::latency), {}};
  }
  return status;
}

std::optional<std::string> ReplicationTopologyComparison::response() const {
  if (moving()) return trial_ ? spoken_setup_of(*trial_, record_) : "";
  if (!trial_) return status_line().news;
  if (last_command(record_) == "topology")
    return as_sentence(texts::descriptions[static_cast<std::size_t>(topology_)]);
  const StatusLine status = trial_status();
  for (const TrialKind kind : all_trials) {
    if (status.invitation || !trial_->setup.has_majority() || status.control != trial_button(kind))
      continue;
    return joined(
        spoken_results_of(*trial_),
        fill(texts::spoken_next, {{"row", texts::scores[static_cast<std::size_t>(kind)].label}}));
  }
  const texts::RowSwitch& row = texts::switch_of(trial_->setup.kind);
  if (status.invitation || status.control != row.id) return spoken_results_of(*trial_);
  return joined(spoken_results_of(*trial_),
                fill(texts::spoken_switch, {{"position", row.positions[1].label}}));
}

bool ReplicationTopologyComparison::is_healthy() const {
  return protocol_.single().live() == World::nodes && !protocol_.is_cable_cut();
}

// The first frame doesn't need this, so noinline lets the module splitter load it later.
[[gnu::noinline]] std::string ReplicationTopologyComparison::news() const {
  for (const NodeId node : World::all) {
    if (rejection_by(node) != Clusters::Rejection::none)
      return as_sentence(record_.marks().back().words);
  }
  if (protocol_.single().live() == 0) return texts::all_down;
  if (topology_ == Topology::single_leader && protocol_.is_failover_pending())
    return texts::leader_missing;
  if (protocol_.is_cable_cut()) return texts::cable_is_cut;

  const std::string_view command = last_command(record_);
  const Control* control = controls_.find(command);
  if (control && control->changed && control->place != ControlPlace::picture && write_count() == 0)
    return texts::started_over;
  if (is_healthy()) {
    // A leader that restarts may bring back a write that conflicts.
    if (command.starts_with("node-") && have_leaders_overlapped()) return texts::leaders_overlapped;
    return news_of_write(topology_);
  }
  // After a crash, an earlier write is news only if it didn't get to the live nodes.
  const TopologyOutcome::Kind kind = outcome(topology_).kind;
  const bool is_unaffected =
      kind == TopologyOutcome::replicated || kind >= TopologyOutcome::ordered;
  const bool follows_crash = last_command(record_, "topology").starts_with("node-");
  const bool has_lost_quorum =
      command.starts_with("node-") && protocol_.leaderless().live() < rules_.w;
  if (protocol_.deposits(topology_).empty() || (follows_crash && is_unaffected) || has_lost_quorum)
    return news_of_crashes(protocol_, rules_.w);
  return news_of_write(topology_);
}

// The leaders take turns, so even one client's writes can conflict there.
bool ReplicationTopologyComparison::have_leaders_overlapped() const {
  return outcome(Topology::multi_leader).kind == TopologyOutcome::overwritten &&
         !protocol_.deposits(Topology::multi_leader).back().is_concurrent;
}

// The sentences below are chosen first and filled in here, because they share their values.
std::string ReplicationTopologyComparison::news_of_write(Topology topology) const {
  const SiblingStore& store = protocol_.leaderless();
  return fill(
      sentence_about_write(topology),
      {{"topology", title_of(topology)},
       {"description", texts::descriptions[static_cast<std::size_t>(topology)]},
       {"node", protocol_.single().leader() + 1},
       {"w", rules_.w},
       {"count", store.targets().size()},
       {"acks", store.writes().empty() ? 0 : store.acknowledgments(store.writes().size())}});
}

Text ReplicationTopologyComparison::sentence_about_write(Topology topology) const {
  if (protocol_.deposits(topology).empty()) return texts::status_idle;
  if (protocol_.moving(topology)) return sentence_in_flight(topology);
  switch (outcome(topology).kind) {
    case TopologyOutcome::conflict:
      return texts::decide;
    case TopologyOutcome::lost:
    case TopologyOutcome::overwritten:
      return sentence_about_loss(topology);
    case TopologyOutcome::ordered:
      return texts::added_in_turn;
    case TopologyOutcome::merged:
      return texts::conflict_merged_news;
    case TopologyOutcome::resolved:
      return texts::conflict_kept;
    case TopologyOutcome::stranded:
      return texts::write_is_stranded;
    default:
      break;
  }
  if (protocol_.has_held_copies(topology)) return texts::copies_wait;
  return latency_ms(topology) ? sentence_with_ack(topology) : sentence_without_ack(topology);
}

Text ReplicationTopologyComparison::sentence_in_flight(Topology topology) const {
  const bool is_spreading =
      topology == Topology::leaderless && latency_ms(topology) && !rules_.write_to_all;
  if (is_spreading && rules_.w < World::nodes) return texts::quorum_is_spreading;
  if (rules_.holds_copies || protocol_.has_had_crash()) return texts::write_goes;
  if (protocol_.deposits(topology).back().is_concurrent) return texts::write_goes;
  return texts::flows[static_cast<std::size_t>(topology)];
}

Text ReplicationTopologyComparison::sentence_about_loss(Topology topology) const {
  if (ledger(topology).acknowledged_losses() == 0) return texts::lost_unacknowledged;
  if (topology == Topology::multi_leader && have_leaders_overlapped())
    return texts::leaders_overlapped;
  if (topology != Topology::single_leader) return texts::conflict_lost;
  if (outcome(Topology::multi_leader).kind == TopologyOutcome::stranded &&
      outcome(Topology::leaderless).kind == TopologyOutcome::replicated)
    return texts::three_fates;
  return texts::lost_for_good;
}

Text ReplicationTopologyComparison::sentence_with_ack(Topology topology) const {
  if (topology == Topology::leaderless) {
    for (const NodeId node : World::all) {
      if (is_healthy() && protocol_.leaderless().updated_by(node)) return texts::quorum_then_synced;
    }
    return texts::waited_for_w;
  }
  if (topology == Topology::multi_leader) {
    if (has_orphaned_replica(protocol_)) return texts::answered_with_orphans;
    return is_healthy() ? texts::waited_locally : texts::one_answered;
  }
  if (!is_healthy()) return texts::one_answered;
  return texts::waited_for_replicas[static_cast<std::size_t>(rules_.mode)];
}

Text ReplicationTopologyComparison::sentence_without_ack(Topology topology) const {
  if (topology == Topology::leaderless)
    return protocol_.leaderless().live() < rules_.w ? texts::too_few_up : texts::too_few_acks;
  const std::vector<Deposit>& deposits = protocol_.deposits(topology);
  if (topology == Topology::single_leader &&
      deposits.back().single_leader != protocol_.single().leader())
    return texts::leader_crashed;
  if (ledger(topology).fate(deposits.size()) == DepositFate::failed)
    return texts::reached_no_leader;
  if (topology == Topology::single_leader && !is_healthy() &&
      !protocol_.single().writes().back().confirmed)
    return texts::waits_for_crashed;
  return texts::client_gets_no_answer;
}

}  // namespace microsims
