#pragma once
// Compact bar and line charts.

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "stage/draw/canvas.hpp"

namespace microsims {

struct Bar {
  std::string label;
  double value;  // >= 0
  Hue hue;
  bool strong = false;  // emphasizes this bar, e.g. because it matches the current settings
  std::optional<double> expected{};  // the theoretical value, drawn as a dashed line
  std::string value_label{};         // shown instead of the number
  std::string tip{};                 // replaces the "label: value" tooltip
};

/// A dashed reference line across all bars, labeled at its right end.
struct Level {
  double value;
  std::string name;
  ImU32 color;
};

/// Vertical bars, scaled so that the tallest fills the box. Each has its value above and its label
/// below if there is room, and both in its tooltip.
struct BarChart {
  std::vector<Bar> bars;
  int decimals = 0;  // the maximum number of decimal places in a value
  std::optional<Level> level{};
  float max_bar_width = 56;
  double min_y_max = 0;  // the y axis extends to at least this value
  /// The axis titles, and the legend label for the expected values. Empty ones aren't drawn.
  std::string_view y_name{}, x_name{}, expected_label{};
};
void draw_bar_chart(const Canvas& canvas, const Box& box, const BarChart& chart);

/// Horizontal bars with the label on the left and the value on the right, for long labels.
void draw_bar_rows(const Canvas& canvas, const Box& box, const std::vector<Bar>& bars);

/// Returns the points (x, y(x)) for `steps` + 1 evenly spaced values of x, starting at `from` and
/// ending at `to`.
template <typename Function>
std::vector<ImVec2> curve(double from, double to, int steps, Function y) {
  std::vector<ImVec2> points;
  for (int i = 0; i <= steps; ++i) {
    const double x = from + (to - from) * i / steps;
    points.push_back({static_cast<float>(x), static_cast<float>(y(x))});
  }
  return points;
}

/// One point per value, at x = `from`, `from` + `step`, ... and y = `factor` * value.
template <typename Number>
std::vector<ImVec2> points_of(const std::vector<Number>& values, double factor = 1, float from = 0,
                              float step = 1) {
  std::vector<ImVec2> points;
  for (const Number value : values) {
    points.push_back(
        {from + step * static_cast<float>(points.size()), static_cast<float>(factor * value)});
  }
  return points;
}

struct Series {
  std::string_view name;       // empty to omit it from the legend
  std::vector<ImVec2> points;  // in axis units, sorted by x
  Hue hue;
  bool dashed = false;   // draws a dashed line, as for theoretical values
  bool markers = false;  // a dot at every point
};

/// Two series: the theoretical curve as a dashed line, and the measurements with markers.
std::vector<Series> expected_and_measured(const Theme& theme, std::string_view expected_label,
                                          std::vector<ImVec2> expected,
                                          std::string_view measured_label,
                                          std::vector<ImVec2> measured);

/// A line chart with labeled axes that start at 0, and a legend. Hovering shows the value of each
/// named series at that x.
struct LineChart {
  std::vector<Series> series;
  float x_max = 1, y_max = 1;
  std::string_view x_name, y_name;
  float min_x_step = 0;  // the minimum tick spacing; use 1 for integer axes
};
void draw_line_chart(const Canvas& canvas, const Box& box, const LineChart& chart);

}  // namespace microsims
