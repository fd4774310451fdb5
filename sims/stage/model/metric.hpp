#pragma once
// A metric is a value that a sim measures or derives. Each is declared once, and feeds the state
// JSON, tables, cards in the scene and screen reader text.
//
//   std::vector<Metric> Model::metrics() const {
//     return {{"writeTolerance", "Write fault tolerance", tolerance, nodes_unit},
//             {"staleReadProbability", "Stale reads", 0.1, percent_unit, 0.1}};
//   }
//   write_metrics(json, metrics);        // "writeTolerance":2,"staleReadProbability":0.1
//   value_text(find_metric(metrics, "writeTolerance"));     // "2 nodes"
//   metrics_as_sentences(metrics);       // "Write fault tolerance: 2 nodes. Stale reads: 10%, predicted
//                                    // 10%."

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/text/json.hpp"
#include "stage/texts.hpp"

namespace microsims {

/// Whether a value is good or bad news.
enum class Tone : std::uint8_t { plain, good, bad };

/// How a value is formatted.
struct Unit {
  Text name{};        // follows the number: "ms", "{count|node|nodes}"
  double factor = 1;  // scales the value for display, e.g. 100 for percent
  int decimals = 2;   // the maximum number of decimal places
  Text yes{}, no{};   // the labels for a boolean metric, shown in place of 1 and 0
};
constexpr Unit plain_number{};
constexpr Unit percent_unit{"%", 100, 2};
constexpr Unit milliseconds_unit{"ms", 1, 2};
constexpr Unit seconds_unit{"s", 1, 1};
constexpr Unit yes_or_no{.yes = stage_texts::yes, .no = stage_texts::no};
constexpr Unit nodes_unit{stage_texts::unit_nodes, 1, 0};
constexpr Unit messages_unit{stage_texts::unit_messages, 1, 0};
constexpr Unit rounds_unit{stage_texts::unit_rounds, 1, 1};

struct Metric {
  std::string_view id;            // its key in the state: "writeTolerance"
  std::string label;              // "Write fault tolerance"
  std::optional<double> value{};  // nullopt if not known yet
  Unit unit{};
  std::optional<double> expected{};  // what theory predicts, in the same unit
  Tone tone = Tone::plain;
  std::string words{};  // shown instead of the number: "YES", "Node 2"
};

/// The metric with this id, which must exist.
const Metric& find_metric(const std::vector<Metric>& metrics, std::string_view id);
Metric& find_metric(std::vector<Metric>& metrics, std::string_view id);
inline Metric find_metric(std::vector<Metric>&& metrics, std::string_view id) {
  return find_metric(metrics, id);
}
/// The metrics with these ids, in this order.
std::vector<Metric> pick(const std::vector<Metric>& metrics,
                         std::initializer_list<const char*> ids);

/// A unitless count. If `is_bad` is set, any count above 0 gets Tone::bad.
Metric count_metric(std::string_view id, std::string label, double count, bool is_bad = false);

/// Formats the value: "2 nodes", "10%", "YES", or "–" if unknown. Percentages never round to 0 or
/// 100 unless they are exact.
std::string value_text(const Metric& metric);
/// Formats the expected value. Empty if there is none.
std::string expected_text(const Metric& metric);

/// Writes one JSON member per metric: `words` if set, or else a number, a boolean, or null if unknown.
void write_metrics(Json& json, const std::vector<Metric>& metrics);

/// Writes an array with each metric's label, formatted values and tone, for the page's tables.
void write_metric_table(Json& json, const std::vector<Metric>& metrics);

/// Writes one sentence for each metric that has a value or `words`.
std::string metrics_as_sentences(const std::vector<Metric>& metrics);

}  // namespace microsims
