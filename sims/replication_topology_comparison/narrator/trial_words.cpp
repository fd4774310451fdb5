#include "replication_topology_comparison/narrator/trial_words.hpp"

#include "stage/model/words.hpp"

namespace microsims::topology_sim {
namespace {

namespace texts = replication_topology_comparison_texts;

struct TwoTexts {
  Text in_full{};
  Text in_short = in_full;
};

TwoTexts reason_for_answer(const Trial& trial, const Clusters& clusters, Topology topology,
                           const TrialResult& result) {
  const bool is_leaderless = topology == Topology::leaderless;
  if (result.is_after_crash) return {texts::why_survived};
  if (result.has_waited_for_failover) return {texts::why_failover};
  if (trial.kind == TrialKind::reads) {
    if (clusters.rules().allows_stale_reads) return {texts::why_any_node};
    if (is_leaderless)
      return {clusters.rules().do_quorums_overlap() ? texts::why_read_quorum
                                                    : texts::why_changed_leader};
    if (result.busiest < Clusters::reads) return {texts::why_two_readers};
    return {topology == Topology::multi_leader ? texts::why_changed_leader : texts::why_one_reader};
  }
  if (trial.kind == TrialKind::geography && is_leaderless)
    return {result.has_crossed_ocean() ? texts::why_far_quorum_short
                                       : texts::why_near_quorum_short};
  if (trial.kind == TrialKind::geography && clusters.copies_needed(topology) == 1)
    return {result.has_crossed_ocean() ? texts::why_far_leader_short
                                       : texts::why_near_leader_short};
  if (topology == Topology::multi_leader && trial.kind == TrialKind::latency && !clusters.up(0))
    return {texts::why_other_leader_short};
  if (!is_leaderless && clusters.copies_needed(topology) == 1) return {texts::why_alone_short};
  return {is_leaderless ? texts::why_direct : texts::why_copies};
}

TwoTexts reason_for(const Trial& trial, const Clusters& clusters, Topology topology,
                    const TrialResult& result) {
  const bool is_multi = topology == Topology::multi_leader;
  switch (result.ending) {
    case TrialResult::pending:
      if (topology != Topology::single_leader || !clusters.is_failover_pending()) return {};
      return {texts::why_failing_over};
    case TrialResult::no_leader:
      return {is_multi ? texts::why_both_leaders_down_short : texts::why_no_failover_short};
    case TrialResult::too_few_nodes:
      return {texts::why_copies_short};
    case TrialResult::lost:
      return {texts::why_lost};
    case TrialResult::stranded:
      return {is_multi ? texts::why_no_leader_has_it : texts::why_no_node_has_it};
    case TrialResult::ordered:
      return {texts::why_ordered, texts::why_ordered_short};
    case TrialResult::overwritten:
      return {is_multi ? texts::why_leaders_added : texts::why_clients_added,
              texts::why_added_short};
    case TrialResult::merged:
      return {texts::why_merged_short};
    case TrialResult::two_versions:
      return {texts::why_two_versions_short};
    case TrialResult::answered:
      break;
  }
  return reason_for_answer(trial, clusters, topology, result);
}

TwoTexts headline_for(const Trial& trial, const TrialResult& result) {
  switch (result.ending) {
    case TrialResult::pending:
      if (trial.kind == TrialKind::conflicts) return {};
      if (trial.is_timed()) return {texts::result_waiting};
      break;
    case TrialResult::no_leader:
      return {texts::result_no_leader};
    case TrialResult::too_few_nodes:
      return {texts::result_blocked};
    case TrialResult::lost:
    case TrialResult::overwritten:
      return {texts::fate_lost};
    case TrialResult::stranded:
      return {texts::sum_stranded_short, texts::fate_stranded};
    case TrialResult::ordered:
    case TrialResult::merged:
      return {texts::result_kept, texts::no_loss};
    case TrialResult::two_versions:
      return {texts::fate_conflict};
    case TrialResult::answered:
      if (result.is_after_crash) return {texts::result_survived};
      if (trial.is_timed()) return {texts::result_acknowledged, texts::result_acknowledged_short};
  }
  return {texts::result_busiest, texts::result_busiest_short};
}

}  // namespace

std::string duration_text(Time time) {
  const Time whole_ms = time / distributed::simulation::milliseconds(1);
  const auto ms = static_cast<double>(whole_ms);
  return ms < 1000 ? ms_text(ms) : seconds_text(ms / 1000);
}

TwoWordings cell_text(TrialKind row, const TrialResult& result) {
  std::string text = duration_text(result.latency);
  if (result.ending == TrialResult::pending) return {};
  if (result.is_blocked()) return {texts::cell_blocked, texts::cell_blocked};
  if (row == TrialKind::reads) {
    return {fill(texts::cell_reads, {{"count", result.busiest}}),
            fill(texts::cell_reads_short, {{"count", result.busiest}})};
  }
  if (result.is_after_crash) text = fill(texts::cell_earlier, {{"time", text}});
  if (row != TrialKind::conflicts) return {text, text};
  if (result.ending == TrialResult::two_versions) return {texts::fate_conflict, "?"};
  if (result.missing == 0) return {texts::cell_no_loss, dollars_text(result.balance)};
  text = dollars_text(result.missing);
  return {fill(texts::fate_lost, {{"amount", text}}), phrase({"−", text})};
}

ResultWords result_words(const ReplicationTopologyComparison& model, Topology topology) {
  const Trial& trial = *model.trial();
  const Clusters& clusters = model.clusters();
  const TrialResult& result = (*model.results(trial.kind))[static_cast<std::size_t>(topology)];
  std::string value = duration_text(result.wait);
  if (trial.kind == TrialKind::reads) value = number_text(result.busiest);
  if (trial.kind == TrialKind::conflicts) value = dollars_text(result.balance);
  const std::size_t count =
      trial.kind == TrialKind::reads ? clusters.rules().r : clusters.copies_needed(topology);
  const int copies = result.is_after_crash ? live_copies(clusters, topology) : 0;
  const auto filled = [&](Text text) -> std::string {
    if (text.empty()) return {};
    return fill(text, {{"value", value},
                       {"count", count},
                       {"amount", dollars_text(result.missing)},
                       {"balance", dollars_text(result.balance)},
                       {"copies", copies}});
  };
  const TwoTexts headline = headline_for(trial, result);
  const TwoTexts reason = reason_for(trial, clusters, topology, result);
  ResultWords words{{filled(headline.in_full), filled(headline.in_short)},
                    {filled(reason.in_full), filled(reason.in_short)},
                    Tone::bad};
  if (result.ending == TrialResult::pending || result.ending == TrialResult::answered)
    words.tone = Tone::plain;
  if (result.ending == TrialResult::ordered || result.ending == TrialResult::merged)
    words.tone = Tone::good;
  if (result.ending == TrialResult::answered && result.is_after_crash) words.tone = Tone::good;
  return words;
}

}  // namespace microsims::topology_sim
