#include "replication_topology_comparison/narrator/panel_words.hpp"

#include "stage/model/words.hpp"

namespace microsims::topology_sim {
namespace {

namespace texts = replication_topology_comparison_texts;

struct TwoTexts {
  Text in_full{};
  Text in_short = in_full;
};

struct PanelTexts {
  TwoTexts headline{};
  Text reason{};
  Tone tone = Tone::plain;
};

std::int64_t missing_from(const Ledger& ledger) {
  return ledger.total() - ledger.total(DepositFate::kept) - ledger.total(DepositFate::in_flight);
}

int nodes_with_all_deposits(const Clusters& clusters, const Ledger& ledger) {
  int count = 0;
  for (const NodeId node : World::all)
    count += clusters.up(node) && ledger.balance(node) == ledger.total();
  return count;
}

// The total explains whatever balance the nodes still show.
TwoTexts shortfall(const Ledger& ledger) {
  const std::int64_t missing = missing_from(ledger);
  const bool is_all = missing == ledger.total();
  if (missing == ledger.total(DepositFate::lost))
    return {is_all ? texts::fate_lost : texts::sum_lost, texts::fate_lost};
  if (missing == ledger.total(DepositFate::stranded))
    return {is_all ? texts::sum_stranded_short : texts::sum_stranded, texts::sum_stranded_short};
  // Without a cause, the amount reads as what each node lacks.
  if (ledger.has_diverged()) return {texts::sum_differs, texts::sum_differs_short};
  return {texts::sum_missing_short};
}

PanelTexts texts_for_deposits(const Clusters& clusters, Topology topology, const Ledger& ledger) {
  if (clusters.deposits(topology).empty())
    return {.reason = texts::descriptions[static_cast<std::size_t>(topology)]};
  const TopologyOutcome outcome = outcome_of(clusters, topology);
  if (outcome == TopologyOutcome::conflict) return {{texts::fate_conflict}, {}, Tone::bad};
  if (outcome == TopologyOutcome::counted_twice) return {{texts::sum_twice}, {}, Tone::bad};
  if (missing_from(ledger) > 0) return {shortfall(ledger), {}, Tone::bad};
  if (ledger.is_unanswered()) return {{texts::fate_unanswered}, {}, Tone::bad};
  if (outcome == TopologyOutcome::ordered || outcome == TopologyOutcome::merged)
    return {{texts::result_kept, texts::no_loss}, {}, Tone::good};
  const bool has_arrived = nodes_with_all_deposits(clusters, ledger) > 0;
  return {{texts::sum_deposited, texts::sum_deposited_short},
          has_arrived ? texts::why_survived : Text{}};
}

Text reason_for_reads(const Rules& rules, Topology topology, const TrialResult& result) {
  if (rules.allows_stale_reads) return texts::why_any_node;
  if (topology == Topology::leaderless)
    return rules.do_quorums_overlap() ? texts::why_read_quorum : texts::why_changed_leader;
  if (result.busiest < Clusters::reads) return texts::why_two_readers;
  return topology == Topology::multi_leader ? texts::why_changed_leader : texts::why_one_reader;
}

Text reason_for_latency(const Clusters& clusters, Topology topology, const TrialResult& result) {
  const bool has_ocean = clusters.world().has_two_cities();
  const bool is_far = result.has_crossed_ocean();
  if (topology == Topology::leaderless) {
    if (!has_ocean) return texts::why_direct;
    return is_far ? texts::why_far_quorum_short : texts::why_near_quorum_short;
  }
  if (clusters.copies_needed(topology) > 1) return texts::why_copies;
  if (topology == Topology::multi_leader && clusters.rules().leaders_wait)
    return texts::why_both_leaders;
  if (has_ocean) return is_far ? texts::why_far_leader_short : texts::why_near_leader_short;
  const bool is_detour = topology == Topology::multi_leader && !clusters.up(0);
  return is_detour ? texts::why_other_leader_short : texts::why_alone_short;
}

PanelTexts texts_for_answer(TrialKind trial, const Clusters& clusters, Topology topology,
                            const TrialResult& result) {
  PanelTexts answer{{texts::result_acknowledged, texts::result_acknowledged_short},
                    reason_for_latency(clusters, topology, result)};
  if (trial == TrialKind::reads) {
    answer = {{texts::result_busiest, texts::result_busiest_short},
              reason_for_reads(clusters.rules(), topology, result)};
  }
  if (result.has_waited_for_failover) answer.reason = texts::why_failover;
  return answer;
}

PanelTexts texts_for_trial(TrialKind trial, const Clusters& clusters, Topology topology,
                           const Ledger& ledger, const TrialResult& result) {
  const bool is_multi = topology == Topology::multi_leader;
  const bool is_failing_over =
      topology == Topology::single_leader && clusters.is_failover_pending();
  switch (result.ending) {
    case TrialResult::pending: {
      const Text reason = is_failing_over ? texts::why_failing_over : Text{};
      if (trial == TrialKind::reads)
        return {{texts::result_busiest, texts::result_busiest_short}, reason};
      return {{is_timed(trial) ? texts::result_waiting : Text{}}, reason};
    }
    case TrialResult::no_leader:
      return {{texts::result_no_leader},
              is_multi ? texts::why_both_leaders_down_short : texts::why_no_failover_short,
              Tone::bad};
    case TrialResult::too_few_nodes: {
      if (is_multi && clusters.rules().leaders_wait)
        return {{texts::result_blocked}, texts::why_needs_both_leaders, Tone::bad};
      const bool has_mode = topology != Topology::leaderless && trial != TrialKind::reads;
      return {{texts::result_blocked},
              has_mode ? texts::why_mode_blocks : texts::why_copies_short,
              Tone::bad};
    }
    case TrialResult::ordered:
      return {{texts::result_kept, texts::no_loss}, texts::why_ordered_short, Tone::good};
    case TrialResult::overwritten:
      return {shortfall(ledger), texts::why_added_short, Tone::bad};
    case TrialResult::merged:
      return {{texts::result_kept, texts::no_loss}, texts::why_merged_short, Tone::good};
    case TrialResult::two_versions:
      return {{texts::fate_conflict}, texts::why_two_versions_short, Tone::bad};
    case TrialResult::answered:
      break;
  }
  return texts_for_answer(trial, clusters, topology, result);
}

}  // namespace

std::string duration_text(Time time) {
  const Time whole_ms = time / distributed::simulation::milliseconds(1);
  const auto ms = static_cast<double>(whole_ms);
  return ms < 1000 ? ms_text(ms) : seconds_text(ms / 1000);
}

PanelWords panel_words(const ReplicationTopologyComparison& model, Topology topology) {
  const Clusters& clusters = model.clusters();
  const Ledger ledger{clusters, topology};
  const std::optional<TrialKind>& trial = model.trial();
  const TrialResult result =
      trial ? model.results()[static_cast<std::size_t>(topology)] : TrialResult{};
  PanelTexts chosen = trial ? texts_for_trial(*trial, clusters, topology, ledger, result)
                            : texts_for_deposits(clusters, topology, ledger);
  // "No loss" beside a stale replica needs its explanation.
  const bool counts_copies = chosen.tone == Tone::good && ledger.has_node_behind();
  if (counts_copies) chosen.reason = texts::why_survived;
  const bool is_reading = trial == TrialKind::reads;
  const auto filled = [&](Text text) {
    return fill(text,
                {{"value", is_reading ? number_text(result.busiest) : duration_text(result.wait)},
                 {"count", is_reading ? clusters.rules().r : clusters.copies_needed(topology)},
                 {"amount", dollars_text(missing_from(ledger))},
                 {"total", dollars_text(ledger.total())},
                 {"mode", replication_label(clusters.rules())},
                 {"live", clusters.single().live()},
                 {"copies", nodes_with_all_deposits(clusters, ledger)}});
  };
  return {{filled(chosen.headline.in_full), filled(chosen.headline.in_short)},
          filled(chosen.reason),
          chosen.tone,
          counts_copies};
}

}  // namespace microsims::topology_sim
