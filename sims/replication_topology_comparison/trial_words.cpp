#include "replication_topology_comparison/trial_words.hpp"

#include "replication_topology_comparison/model.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {
namespace {

namespace texts = replication_topology_comparison_texts;
using distributed::simulation::never;

// Indexed by TrialKind, and then by SwitchPosition.
constexpr Text trial_tasks[] = {texts::testing_latency, texts::testing_reads,
                                texts::testing_conflicts, texts::testing_geography};
constexpr Text findings_with_all_up[][2] = {{texts::found_async, texts::found_sync},
                                            {texts::found_own_writes, texts::found_stale},
                                            {texts::found_overwritten, texts::found_merged},
                                            {texts::found_tokyo, texts::found_new_york}};

struct TwoTexts {
  Text in_full{};
  Text in_short = in_full;

  [[gnu::noinline]] TwoWordings with(std::string_view value, std::size_t count = 0) const {
    return {fill(in_full, {{"value", value}, {"count", count}}),
            fill(in_short, {{"value", value}})};
  }
};

std::string whole_ms_text(Time time) {
  return ms_text(static_cast<double>(time / distributed::simulation::milliseconds(1)));
}

TwoTexts reason_for(const Trial& trial, Topology topology) {
  const TrialRun& run = trial.of(topology);
  const bool is_leaderless = topology == Topology::leaderless;
  if (!run.is_answered()) {
    if (trial.setup.live() == 0) return {texts::why_all_down};
    if (run.final_balance() > 0) return {texts::why_too_few_copies};
    return {is_leaderless ? texts::why_no_quorum : texts::why_no_failover};
  }
  switch (trial.setup.kind) {
    case TrialKind::latency:
      if (is_leaderless) return {texts::why_quorum, texts::why_quorum_short};
      if (trial.setup.waits_for_replicas()) return {texts::why_replicas, texts::why_replicas_short};
      return {texts::why_leader, texts::why_leader_short};
    case TrialKind::reads:
      if (trial.setup.allows_stale_reads()) return {texts::why_any_node};
      if (is_leaderless) return {texts::why_read_quorum};
      return {run.leaders() == 1 ? texts::why_one_reader : texts::why_two_readers};
    case TrialKind::conflicts:
      if (!run.has_conflict) return {texts::why_ordered};
      return {trial.setup.merges() ? texts::why_merged : texts::why_overwritten};
    case TrialKind::geography:
      break;
  }
  if (trial.waited_for_ocean(topology)) {
    if (is_leaderless) return {texts::why_far_quorum, texts::why_far_quorum_short};
    return {texts::why_far_leader, texts::why_far_leader_short};
  }
  if (is_leaderless) return {texts::why_near_quorum, texts::why_near_quorum_short};
  return {texts::why_near_leader, texts::why_near_leader_short};
}

Text failure_of(const Trial& trial, Topology topology) {
  if (trial.setup.live() == 0) return texts::label_no_response;
  return trial.of(topology).hops.empty() ? texts::result_no_leader : texts::result_no_quorum;
}

Text finding_without_majority(const Trial& trial) {
  if (trial.setup.waits_for_replicas()) return texts::found_all_blocked;
  if (!trial.of(Topology::multi_leader).is_answered()) return texts::found_no_majority;
  if (trial.setup.kind == TrialKind::reads) return texts::found_lone_reader;
  if (trial.of(Topology::single_leader).is_answered()) return texts::found_lone_leader;
  return texts::found_only_multi;
}

Text finding_about_distance(const Trial& trial) {
  if (trial.waited_for_ocean(Topology::multi_leader)) return texts::found_all_far;
  if (trial.waited_for_ocean(Topology::leaderless)) return texts::found_quorum_far;
  if (trial.waited_for_ocean(Topology::single_leader)) return texts::found_single_far;
  return texts::found_all_near;
}

// For one or two nodes down.
Text finding_after_crash(const Trial& trial) {
  const TrialRun& multi = trial.of(Topology::multi_leader);
  switch (trial.setup.kind) {
    case TrialKind::latency:
      if (!trial.setup.waits_for_replicas()) return texts::found_leaders_tie;
      return multi.answered_at > trial.of(Topology::single_leader).answered_at
                 ? texts::found_relayed_copy
                 : texts::found_quorum_fastest;
    case TrialKind::reads:
      return multi.leaders() == 1 ? texts::found_no_spread : texts::found_crowded_quorum;
    case TrialKind::conflicts:
      if (!multi.has_conflict) return texts::found_one_conflict;
      return trial.setup.merges() ? texts::found_both_kept : texts::found_two_losses;
    case TrialKind::geography:
      break;
  }
  return finding_about_distance(trial);
}

}  // namespace

std::string TrialResult::as_sentences() const {
  std::string text;
  for (const TwoWordings* part : {&headline, &copied, &reason}) {
    if (!part->in_full.empty()) text = joined(text, as_sentence(part->in_full));
  }
  return text;
}

TrialResult result_of(const Trial& trial, Topology topology, Time now) {
  const TrialSetup& setup = trial.setup;
  const TrialRun& run = trial.of(topology);
  const bool has_stopwatch = setup.is_timed() && run.is_answered();
  const bool is_decided = now >= (has_stopwatch ? run.answered_at : run.ended_at);
  TrialResult result;
  if (!setup.includes(topology)) return result;

  TwoTexts headline{};
  if (has_stopwatch) {
    result.value = whole_ms_text(std::min(now, run.answered_at));
    headline = {texts::result_waiting};
    if (is_decided) headline = {texts::result_acknowledged, texts::result_acknowledged_short};
    if (now >= run.copied_at) {
      result.copied = TwoTexts{texts::result_copied, texts::result_copied_short}.with(
          whole_ms_text(run.copied_at), setup.live());
    }
  } else if (setup.kind == TrialKind::reads && run.is_answered()) {
    result.value = number_text(run.most_reads_served(now));
    headline = {texts::result_busiest, texts::result_busiest_short};
  } else if (!is_decided) {
    return result;
  } else if (!run.is_answered()) {
    result.value = failure_of(trial, topology).view();
    headline = {failure_of(trial, topology)};
    result.tone = Tone::bad;
  } else {
    const bool has_both = run.final_balance() == Clusters::amounts[0] + Clusters::amounts[1];
    result.value = dollars_text(run.final_balance());
    headline = {texts::result_lost, texts::result_lost_short};
    if (has_both) headline = {texts::result_kept, texts::no_loss};
    result.tone = has_both ? Tone::good : Tone::bad;
  }
  result.headline = headline.with(result.value);
  if (is_decided) result.reason = reason_for(trial, topology).with("");
  return result;
}

std::string task_of(const Trial& trial) {
  if (trial.setup.only) return fill(texts::write_goes, {{"topology", title_of(*trial.setup.only)}});
  return trial_tasks[static_cast<int>(trial.setup.kind)];
}

std::string finding_of(const Trial& trial) {
  const TrialSetup& setup = trial.setup;
  if (setup.live() == 0) return texts::all_down;
  if (setup.only) {
    TrialResult result = result_of(trial, *setup.only, never);
    result.copied = {};
    return labeled(title_of(*setup.only), result.as_sentences());
  }
  if (setup.down.none())
    return findings_with_all_up[static_cast<int>(setup.kind)][static_cast<int>(setup.position)];
  if (setup.allows_stale_reads()) return fill(texts::found_stale_tie, {{"count", setup.live()}});
  if (!setup.has_majority()) return finding_without_majority(trial);
  const bool has_failed_over = setup.down[Clusters::leaders[0]] || setup.down[Clusters::leaders[1]];
  return joined(has_failed_over ? texts::found_failover : texts::found_leaders_up,
                finding_after_crash(trial));
}

std::string crashes_in_words(std::bitset<World::nodes> down) {
  std::string text;
  for (const NodeId node : World::all) {
    if (down[node]) text = joined(text, fill(texts::is_down, {{"node", node_name(node)}}));
  }
  return text;
}

std::string spoken_results_of(const Trial& trial) {
  if (trial.setup.only || !trial.of(Topology::multi_leader).is_answered()) return finding_of(trial);
  const auto value = [&](Topology topology) { return result_of(trial, topology, never).value; };
  const Text sentence =
      trial.setup.kind == TrialKind::reads ? texts::spoken_reads : texts::spoken_results;
  return joined(fill(sentence, {{"single", value(Topology::single_leader)},
                                {"multi", value(Topology::multi_leader)},
                                {"leaderless", value(Topology::leaderless)}}),
                finding_of(trial));
}

}  // namespace microsims
