#include "replication_topology_comparison/narrator/situation.hpp"

#include <algorithm>

#include "stage/model/words.hpp"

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
  return model.outcome(Topology::multi_leader).kind == TopologyOutcome::overwritten &&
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
  if (model.outcome(Topology::multi_leader).kind == TopologyOutcome::stranded &&
      model.outcome(Topology::leaderless).kind == TopologyOutcome::replicated)
    return Situation::three_fates;
  return Situation::lost_in_failover;
}

Situation situation_with_ack(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  if (model.topology() == Topology::leaderless) {
    for (const NodeId node : World::all) {
      if (model.is_healthy() && clusters.updated_by(node))
        return Situation::quorum_answered_and_synced;
    }
    return Situation::quorum_answered;
  }
  const bool is_multi = model.topology() == Topology::multi_leader;
  if (is_multi && has_orphaned_replica(clusters)) return Situation::answered_with_orphans;
  if (clusters.deposits(model.topology()).back().has_waited_for_failover)
    return Situation::answered_after_failover;
  if (!model.is_healthy()) return Situation::answered_with_nodes_down;
  return is_multi ? Situation::multi_leader_answered : Situation::single_leader_answered;
}

Situation situation_without_ack(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  const Topology topology = model.topology();
  if (topology == Topology::leaderless) {
    return clusters.leaderless().live() < model.rules().w ? Situation::too_few_nodes_up
                                                          : Situation::too_few_acks;
  }
  const std::vector<Deposit>& deposits = clusters.deposits(topology);
  const bool is_single = topology == Topology::single_leader;
  if (model.ledger(topology).fate(deposits.size()) == DepositFate::failed)
    return Situation::reached_no_leader;
  if (is_single && !model.is_healthy() && clusters.has_live_leader(topology) &&
      !clusters.single().writes().back().confirmed)
    return Situation::waiting_for_crashed_replica;
  return Situation::unanswered;
}

Situation situation_of_write(const Comparison& model) {
  const Topology topology = model.topology();
  if (model.clusters().deposits(topology).empty()) return Situation::no_write_yet;
  if (model.clusters().moving(topology)) return situation_in_flight(model);
  switch (model.outcome(topology).kind) {
    case TopologyOutcome::conflict:
      return Situation::conflict_open;
    case TopologyOutcome::lost:
    case TopologyOutcome::overwritten:
      return situation_after_loss(model);
    case TopologyOutcome::ordered:
      return Situation::applied_in_turn;
    case TopologyOutcome::merged:
      return Situation::conflict_merged;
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
  const TopologyOutcome::Kind kind = model.outcome(model.topology()).kind;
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
  if (clusters.has_live_leader(Topology::single_leader)) return Situation::nodes_down;
  return clusters.is_failover_pending() ? Situation::failing_over
                                        : Situation::failover_lacks_majority;
}

bool has_replica_with_stranded_write(const Clusters& clusters) {
  const Ledger ledger{clusters, Topology::multi_leader};
  for (const auto& write : clusters.multi().writes()) {
    if (ledger.fate(write.number) != DepositFate::stranded) continue;
    for (const NodeId node : World::all) {
      if (clusters.up(node) && write.had(node)) return true;
    }
  }
  return false;
}

Situation situation_of_trial(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  const TrialResults& results = *model.results(model.trial()->kind);
  const auto& [single, multi, leaderless] = results;
  if (clusters.is_failover_pending() && clusters.single().in_flight().empty())
    return Situation::trial_failing_over;
  if (!are_decided(results)) {
    return clusters.conflicts(Topology::multi_leader).empty() ? Situation::trial_running
                                                              : Situation::trial_found_conflict;
  }
  if (single.ending == TrialResult::lost)
    return model.trial()->is_dare ? Situation::dare_won : Situation::trial_lost_write;
  if (model.trial()->is_dare && clusters.up(0) && !clusters.failover())
    return model.is_healthy() ? Situation::dare_open : Situation::dare_missed;
  if (multi.ending == TrialResult::no_leader && single.is_answered())
    return Situation::trial_without_leaders;
  if (single.is_blocked() || multi.is_blocked() || leaderless.is_blocked())
    return Situation::trial_blocked;
  if (single.ending == TrialResult::stranded || leaderless.ending == TrialResult::stranded)
    return Situation::trial_stranded_write;
  if (multi.ending == TrialResult::stranded) {
    return has_replica_with_stranded_write(clusters) ? Situation::trial_stranded_on_replica
                                                     : Situation::trial_stranded_on_leader;
  }
  if (single.has_waited_for_failover) return Situation::trial_stalled;
  if (leaderless.has_retried) return Situation::trial_quorum_retried;
  if (const std::optional<NodeId> node = last_toggled_node(model)) {
    const bool is_down = !clusters.up(*node);
    if (is_down && clusters.failover() && clusters.failover()->old_leader == *node)
      return Situation::trial_failed_over_late;
    if (multi.ending == TrialResult::overwritten || leaderless.ending == TrialResult::overwritten)
      return Situation::trial_overwritten_despite_crash;
    return is_down ? Situation::trial_survived_crash : Situation::trial_node_restarted;
  }
  return single.contradicts_rating || multi.contradicts_rating || leaderless.contradicts_rating
             ? Situation::trial_contradicts_rating
             : Situation::trial_confirms_ratings;
}

}  // namespace

std::optional<NodeId> last_toggled_node(const Comparison& model) {
  const Mark* command = model.record().last_command(acts_on_run);
  for (const NodeId node : World::all) {
    if (command && command->id == node_id(static_cast<int>(node))) return node;
  }
  return std::nullopt;
}

Situation situation_of(const Comparison& model) {
  const Clusters& clusters = model.clusters();
  if (clusters.single().live() == 0) return Situation::all_down;
  if (model.trial()) return situation_of_trial(model);
  if (model.full()) return Situation::run_full;
  if (model.record().marks().empty() && !model.moving() && model.is_healthy())
    return Situation::opening;
  for (const NodeId node : World::all) {
    if (model.rejection_by(node) != Clusters::Rejection::none) return Situation::deposit_rejected;
  }
  if (model.topology() == Topology::single_leader && clusters.is_failover_pending())
    return Situation::failing_over;
  if (clusters.is_cable_cut()) return Situation::cable_cut;

  const Mark* command = model.record().last_command();
  const Control* control = command ? model.controls().find(command->id) : nullptr;
  if (control && control->declared_effect == Effect::resets_scene && model.write_count() == 0)
    return Situation::started_over;
  if (!model.is_healthy()) return situation_with_nodes_down(model);
  // A leader that restarts may bring back a write that conflicts.
  if (is_node_toggle(command) && have_leaders_overlapped(model))
    return Situation::leaders_overlapped;
  return situation_of_write(model);
}

}  // namespace microsims::topology_sim
