#pragma once
// Sentences of texts.json that the code selects by an enum or shows in a row.

#include "replication_topology_comparison/texts.hpp"
#include "stage/model/model.hpp"

namespace microsims::replication_topology_comparison_texts {

constexpr Named topologies[] = {{"single-leader", topology_single_leader},
                                {"multi-leader", topology_multi_leader},
                                {"leaderless", topology_leaderless}};
constexpr Text short_names[] = {short_single, short_multi, short_leaderless};
constexpr Named roles[] = {{"leader", role_leader}, {"replica", role_replica}, {"peer", role_peer}};
constexpr Named modes[] = {{"asynchronous", mode_asynchronous},
                           {"semi-synchronous", mode_semi_synchronous},
                           {"synchronous", mode_synchronous}};
constexpr Named policies[] = {
    {"last-write-wins", policy_last_write_wins}, {"merge", policy_merge}, {"ask", policy_ask}};
constexpr Named keeps[] = {{"keep-first", button_keep_first}, {"keep-second", button_keep_second}};
/// A row of the scorecards; `words` and `about` have a column for each topology.
struct Score {
  const char* id;
  Text label, words[3], about[3]{};
};
constexpr Score scores[] = {
    {"writeLatency",
     score_write_latency,
     {score_single_latency, score_multi_latency, score_leaderless_latency},
     {about_single_latency, about_multi_latency, about_leaderless_latency}},
    {"readScalability",
     score_read_scalability,
     {score_single_reads, score_multi_reads, score_leaderless_reads}},
    {"conflictHandling",
     score_conflict_handling,
     {score_single_conflicts, score_multi_conflicts, score_leaderless_conflicts}},
    {"geographicDistribution",
     score_geographic_distribution,
     {score_single_regions, score_multi_regions, score_leaderless_regions},
     {about_single_regions, about_multi_regions, about_leaderless_regions}}};
constexpr Named rows[] = {
    {"clientLatencyMs", row_wait}, {"everywhereMs", row_spread}, {"staleShare", row_stale}};
constexpr Text round_trips[] = {round_trip_asynchronous, round_trip_semi_synchronous,
                                round_trip_synchronous};
constexpr Text explain_modes[] = {explain_asynchronous, explain_semi_synchronous,
                                  explain_synchronous};
constexpr Text explain_policies[] = {explain_last_write_wins, explain_merge, explain_ask};
constexpr Text rows_said[] = {row_said_wait, row_said_spread, row_said_stale};

}  // namespace microsims::replication_topology_comparison_texts
