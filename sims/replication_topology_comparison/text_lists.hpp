#pragma once
// The strings from texts.json that the code looks up by enum or shows in a table.

#include "replication_topology_comparison/model/trial.hpp"
#include "replication_topology_comparison/texts.hpp"
#include "stage/model/model.hpp"

namespace microsims::replication_topology_comparison_texts {

constexpr Named topologies[] = {{"single-leader", topology_single_leader},
                                {"multi-leader", topology_multi_leader},
                                {"leaderless", topology_leaderless}};
constexpr Named roles[] = {{"leader", role_leader}, {"replica", role_replica}, {"peer", {}}};
constexpr Named modes[] = {{"asynchronous", mode_asynchronous},
                           {"semi-synchronous", mode_semi_synchronous},
                           {"majority", mode_majority},
                           {"synchronous", mode_synchronous}};
constexpr Named policies[] = {
    {"last-write-wins", policy_last_write_wins}, {"merge", policy_merge}, {"ask", policy_ask}};
constexpr Text descriptions[] = {idle_single, idle_multi, idle_leaderless};
constexpr Text flows[] = {flow_single, flow_multi, flow_leaderless};
constexpr Text design_notes[] = {design_single, design_multi, design_leaderless};
constexpr Text policy_notes[] = {design_last_write_wins, design_merge, design_ask};
constexpr Named leader_habits[] = {{"alone", switch_alone}, {"wait", switch_wait}};
constexpr Named read_guarantees[] = {{"own-writes", switch_own}, {"stale", switch_stale}};
constexpr Named cities[] = {{"tokyo", tokyo}, {"new-york", new_york}};
/// These two follow the order of Clusters::Rejection, without `none`.
constexpr Named rejection_marks[] = {
    {"cut-off", mark_cut_off}, {"no-response", mark_no_response}, {"not-leader", mark_not_leader}};
constexpr Text rejections[] = {label_cut_off, label_no_response, label_not_leader};
constexpr Named merge_rules[] = {
    {"merge-larger", rule_larger}, {"merge-sum", rule_sum}, {"merge-per-writer", rule_per_writer}};
/// Indexed by TrialResult::Ending.
constexpr const char* endings[] = {"pending", "no-leader",   "too-few-nodes", "answered",
                                   "ordered", "overwritten", "merged",        "two-versions"};
constexpr Named keeps[] = {{"keep-first", button_keep_first}, {"keep-second", button_keep_second}};

/// A row of the scorecards, with a rating for each topology.
struct Score {
  const char* id;
  Text label, ratings[3];
};
constexpr Score scores[] = {
    {"writeLatency",
     score_write_latency,
     {score_single_latency, score_multi_latency, score_leaderless_latency}},
    {"readScalability",
     score_read_scalability,
     {score_single_reads, score_multi_reads, score_leaderless_reads}},
    {"conflictHandling",
     score_conflict_handling,
     {score_single_conflicts, score_multi_conflicts, score_leaderless_conflicts}},
    {"geographicDistribution",
     score_geographic_distribution,
     {score_single_regions, score_multi_regions, score_leaderless_regions}}};

/// Indexed by TrialKind, and then by Topology.
constexpr Text rating_reasons[][3] = {
    {about_single_latency, about_multi_latency, about_leaderless_latency},
    {about_single_reads, about_multi_reads, about_leaderless_reads},
    {about_single_conflicts, about_multi_conflicts, about_leaderless_conflicts},
    {about_single_regions, about_multi_regions, about_leaderless_regions}};
/// Indexed by TrialKind.
constexpr Text trial_tasks[] = {testing_latency, testing_reads, testing_conflicts,
                                testing_geography};
/// What each rating assumes, for a run that contradicts it. Indexed by TrialKind, and then by Topology.
constexpr Text rating_conditions[][3] = {
    {assumes_nearest_leader, assumes_leaders_wait, assumes_slower_quorum},
    {assumes_leader_reads, assumes_shared_reads, assumes_spare_nodes},
    {{}, assumes_two_writers, assumes_merge},
    {assumes_far_leader, assumes_local_nodes, assumes_local_nodes}};

/// The ids of a row's test and of the choice that its switch sets. Indexed by TrialKind.
struct RowSwitch {
  const char* test;
  const char* id;
};
inline constexpr RowSwitch row_switches[] = {{"latency", "two-leaders"},
                                             {"reads", "reads-see"},
                                             {"conflicts", "conflicts"},
                                             {"geography", "ben-in"}};
constexpr const RowSwitch& switch_of(TrialKind kind) {
  return row_switches[static_cast<std::size_t>(kind)];
}

}  // namespace microsims::replication_topology_comparison_texts
