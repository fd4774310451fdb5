#include "replication_topology_comparison/narrator/situation.hpp"

#include <algorithm>

namespace microsims::topology_sim {
namespace {

using Comparison = ReplicationTopologyComparison;

bool is_node_toggle(const Mark* command) {
  return command && command->id.starts_with("node-");
}

// Whether a node has fallen behind in Multi-Leader because its leader is down.
bool has_orphaned_replica(const Clusters& clusters) {
  const Ledger ledger{clusters, Topology::multi_leader};
  return std::any_of(World::all.begin(), World::all.end(), [&](NodeId node) {
    return ledger.is_behind(node) && !clusters.up(clusters.multi().leader_of(node));
  });
}

// The leaders take turns, so even one client's writes can conflict there.
bool have_leaders_overlapped(const Comparison& model) {
  return model.outcome(Topology::multi_leader) == TopologyOutcome::overwritten &&
         !model.clusters().deposits(Topology::multi_leader).back().is_concurrent;
}

bool is_acknowledged(const Comparison& model) {
  return model.clusters().of(model.topology()).writes().back().acknowledged_at !=
         distributed::simulation::never;
}

Situation situation_in_flight(const Comparison& model) {
  const Rules& rules = model.rules();
  if (model.topology() == Topology::leaderless && is_acknowledged(model) && !rules.write_to_all &&
      rules.w < World::nodes)
    return Situation::anti_entropy_running;
  const bool is_usual = !rules.holds_copies && !model.clusters().has_had_crash() &&
                        !model.clusters().deposits(model.topology()).back().is_concurrent;
  return is_usual ? Situation::write_flowing : Situation::messages_in_flight;
}

Situation situation_after_loss(const Comparison& model) {
  const Topology topology = model.topology();
  if (model.ledger(topology).acknowledged_losses() == 0) return Situation::lost_unacknowledged;
  if (topology == Topology::multi_leader && have_leaders_overlapped(model))
    return Situation::leaders_overlapped;
  if (topology != Topology::single_leader) return Situation::conflict_overwritten;
  return Situation::lost_in_failover;
}

Situation situation_with_ack(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  if (model.topology() == Topology::leaderless) return Situation::answered_as_usual;
  const bool is_multi = model.topology() == Topology::multi_leader;
  if (is_multi && has_orphaned_replica(clusters)) return Situation::answered_with_orphans;
  if (clusters.deposits(model.topology()).back().has_waited_for_failover)
    return Situation::answered_after_failover;
  if (clusters.copies_needed(model.topology()) > 1) return Situation::answered_after_copies;
  return model.is_healthy() ? Situation::answered_as_usual : Situation::answered_with_nodes_down;
}

Situation situation_without_ack(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  const Topology topology = model.topology();
  if (topology == Topology::leaderless) {
    return clusters.leaderless().live() < model.rules().w ? Situation::too_few_nodes_up
                                                          : Situation::unanswered;
  }
  const std::vector<Deposit>& deposits = clusters.deposits(topology);
  if (model.ledger(topology).fate(deposits.size()) == DepositFate::failed)
    return Situation::reached_no_leader;
  if (clusters.has_live_leader(topology) && !clusters.can_acknowledge(topology))
    return Situation::waiting_for_crashed_replica;
  return Situation::unanswered;
}

Situation situation_of_write(const Comparison& model) {
  const Topology topology = model.topology();
  if (model.clusters().deposits(topology).empty()) return Situation::no_write_yet;
  if (model.clusters().moving(topology)) return situation_in_flight(model);
  switch (model.outcome(topology)) {
    case TopologyOutcome::conflict:
      return Situation::conflict_open;
    case TopologyOutcome::lost:
    case TopologyOutcome::overwritten:
      return situation_after_loss(model);
    case TopologyOutcome::ordered:
      return Situation::applied_in_turn;
    case TopologyOutcome::merged:
      return Situation::conflict_merged;
    case TopologyOutcome::counted_twice:
      return Situation::conflict_counted_twice;
    case TopologyOutcome::resolved:
      return Situation::conflict_resolved;
    case TopologyOutcome::stranded:
      return Situation::write_stranded;
    default:
      break;
  }
  if (model.clusters().has_held_copies(topology)) return Situation::copies_held;
  return is_acknowledged(model) ? situation_with_ack(model) : situation_without_ack(model);
}

// Choosing a topology only highlights another panel.
bool acts_on_run(std::string_view command) {
  return command != "topology";
}

// After a crash, an earlier write is news only if it didn't get to the live nodes.
Situation situation_with_nodes_down(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  const TopologyOutcome kind = model.outcome(model.topology());
  const bool is_unaffected =
      kind == TopologyOutcome::replicated || kind >= TopologyOutcome::ordered;
  const bool follows_crash = is_node_toggle(model.record().last_command(acts_on_run));
  const bool has_lost_quorum = is_node_toggle(model.record().last_command()) &&
                               clusters.leaderless().live() < model.rules().w;
  const std::vector<Deposit>& deposits = clusters.deposits(model.topology());
  if (!deposits.empty() && !has_lost_quorum) {
    // The crash that made the write wait is still the only one.
    const bool has_stalled =
        deposits.back().has_waited_for_failover && clusters.single().live() + 1 == World::nodes;
    if (!follows_crash || !is_unaffected || has_stalled) return situation_of_write(model);
  }
  const std::vector<Mark>& marks = model.record().marks();
  if (!marks.empty() && marks.back().id == "elected") return Situation::failed_over;
  if (clusters.has_live_leader(Topology::single_leader)) return Situation::nodes_down;
  return clusters.is_failover_pending() ? Situation::failing_over
                                        : Situation::failover_lacks_majority;
}

Situation situation_of_drill(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  if (!clusters.has_had_crash())
    return model.is_awaiting_ack() ? Situation::drill_starting : Situation::drill_acknowledged;
  if (clusters.is_failover_pending()) return Situation::failing_over;
  if (!clusters.has_live_leader(Topology::single_leader)) return Situation::failover_lacks_majority;
  if (model.drill() == Drill::lost) return Situation::drill_lost;
  if (model.drill() == Drill::held) return Situation::drill_survived;
  const TrialResult single = model.results().front();
  if (single.ending == TrialResult::pending) return Situation::drill_writing_again;
  return single.is_blocked() ? Situation::trial_blocked : Situation::drill_continued;
}

Situation situation_of_trial(const Comparison& model) {
  const TrialResults results = model.results();
  const auto& [single, multi, leaderless] = results;
  if (model.clusters().is_failover_pending()) return Situation::failing_over;
  if (!are_decided(results))
    return model.clusters().failover() ? Situation::failed_over : Situation::trial_running;
  if (multi.ending == TrialResult::no_leader && single.is_answered())
    return Situation::trial_without_leaders;
  if (single.is_blocked() || multi.is_blocked() || leaderless.is_blocked())
    return Situation::trial_blocked;
  if (single.has_waited_for_failover && model.trial()->is_timed()) return Situation::trial_stalled;
  if (single.contradicts_rating || multi.contradicts_rating || leaderless.contradicts_rating)
    return Situation::trial_contradicts_rating;
  return Situation::trial_confirms_ratings;
}

}  // namespace

Situation situation_of(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  if (clusters.single().live() == 0) return Situation::all_down;
  if (model.drill() != Drill::none) return situation_of_drill(model);
  if (model.trial()) return situation_of_trial(model);
  if (model.full()) return Situation::run_full;
  const Mark* command = model.record().last_command();
  const bool is_fresh = !command || is_listed(command->id, "goal-compare,leave-goal");
  if (is_fresh && model.write_count() == 0 && model.is_healthy()) return Situation::opening;
  for (const NodeId node : World::all) {
    if (model.rejection_by(node) != Clusters::Rejection::none) return Situation::deposit_rejected;
  }
  if (model.topology() == Topology::single_leader && clusters.is_failover_pending())
    return Situation::failing_over;
  if (clusters.is_cable_cut()) return Situation::cable_cut;

  const Control* control = command ? model.controls().find(command->id) : nullptr;
  if (control && control->declared_effect == Effect::resets_scene && model.write_count() == 0)
    return Situation::started_over;
  if (!model.is_healthy()) return situation_with_nodes_down(model);
  if (is_node_toggle(command) && model.write_count() == 0) return Situation::nodes_down;
  // A leader that restarts may bring back a write that conflicts.
  if (is_node_toggle(command) && have_leaders_overlapped(model))
    return Situation::leaders_overlapped;
  return situation_of_write(model);
}

}  // namespace microsims::topology_sim
