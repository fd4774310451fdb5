#pragma once
// The words and formatted numbers that the scene, the story and the experiments show.

#include "grow_a_database/model/design_map.hpp"
#include "grow_a_database/model/model.hpp"

namespace microsims::growth_sim {

/// Formats a duration from milliseconds to hours: "3 ms", "2 h".
std::string duration_text(double seconds);
/// "$0.70/h"
std::string hourly_cost_text(double dollars);
std::string cpu_demand_text(const GrowADatabase& model);
/// "Index, Connection pool and Cache"
std::string remedies_of(const GrowADatabase::Setup& setup);
/// Why this work takes as much time as it does. Empty if the design doesn't explain it.
Text cause_of(const GrowADatabase& model, GrowADatabase::Work work);

std::vector<Metric> formatted_metrics_of(const GrowADatabase& model,
                                         const GrowADatabase::Solution& solution);
/// Those of the current design. They update during a measurement. `is_brief` says "1 h" for "last 1 h".
std::vector<Metric> live_metrics(const GrowADatabase& model, bool is_brief = false);
/// For a tile that is too narrow for the label of the metric with this id.
Text short_label(const GrowADatabase& model, std::string_view metric);
/// The target for the metric with this id, such as "≤ 10 ms". Empty if it has none.
std::string target_text(const GrowADatabase& model, std::string_view metric);
/// The metrics, size, capacity and resilience of a design, or nothing if there is none.
std::vector<Metric> comparison(const GrowADatabase& model,
                               const std::optional<GrowADatabase::Solution>& solution);

/// Which failures the design would survive, or why it wouldn't.
Text crash_finding(const GrowADatabase& model);
/// How far one server goes at the current share of writes.
std::string map_finding(const GrowADatabase& model, const DesignMap& map);

}  // namespace microsims::growth_sim
