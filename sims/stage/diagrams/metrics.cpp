#include "stage/diagrams/metrics.hpp"

#include <algorithm>

#include "stage/text/text.hpp"

namespace microsims {
namespace {

bool has_expected(const std::vector<Metric>& metrics) {
  return std::any_of(metrics.begin(), metrics.end(),
                     [](const Metric& metric) { return !!metric.expected; });
}

}  // namespace

ImU32 color_of(const Theme& theme, Tone tone) {
  return tone == Tone::good ? theme.green.text : tone == Tone::bad ? theme.red.text : theme.text;
}

Table table_of(const MetricTable& table) {
  const bool with_expected = has_expected(table.metrics);
  Table rows;
  const auto add_row = [&](std::string_view name, std::string_view expected, Cell value) {
    rows.push_back({{std::string{name}}});
    if (with_expected) rows.back().push_back({std::string{expected}});
    rows.back().push_back(std::move(value));
  };
  add_row(table.title, table.expected_label, {std::string{table.value_name}});
  for (const Metric& metric : table.metrics)
    add_row(metric.label, expected_text(metric), {value_text(metric), metric.tone});
  return rows;
}

}  // namespace microsims
