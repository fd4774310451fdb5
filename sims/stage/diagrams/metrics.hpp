#pragma once
// Shows metrics as tables of label, expected value and measured value.

#include <string_view>
#include <vector>

#include "stage/draw/canvas.hpp"
#include "stage/model/metric.hpp"

namespace microsims {

/// The text color for a good, bad or plain value.
ImU32 color_of(const Theme& theme, Tone tone);

/// Rows of label, expected value (if any) and value, under an optional title.
struct MetricTable {
  std::string_view title;
  std::vector<Metric> metrics;
  // The column headings, drawn only if some metric has an expected value.
  std::string_view value_name = stage_texts::measured, expected_label = stage_texts::predicted;
};
/// Converts the table for use in an Answer.
Table table_of(const MetricTable& table);

}  // namespace microsims
