#include "stage/diagrams/charts.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

#include "stage/diagrams/axis.hpp"
#include "stage/diagrams/colors.hpp"
#include "stage/draw/shapes.hpp"
#include "stage/text/sentences.hpp"
#include "stage/text/text.hpp"

namespace microsims {
namespace {

// Draws a dashed line through the points. The pattern continues across segments, however short.
void draw_dashed_line(const Canvas& canvas, const std::vector<ImVec2>& points, ImU32 color,
                      float thickness) {
  constexpr float dash_length = 5;
  float traveled = 0;
  for (std::size_t i = 1; i < points.size(); ++i) {
    const LineSegment segment{points[i - 1], points[i]};
    const float length = std::hypot(segment.to.x - segment.from.x, segment.to.y - segment.from.y);
    for (float at = 0; at < length;) {
      const float phase = std::fmod(traveled, 2 * dash_length);
      const bool visible = phase < dash_length;
      const float step =
          std::min((visible ? dash_length : 2 * dash_length) - phase + 0.01f, length - at);
      if (visible) {
        canvas.draw_list().AddLine(segment.at(at / length), segment.at((at + step) / length), color,
                                   thickness);
      }
      at += step;
      traveled += step;
    }
  }
}

// Drops points that are closer together than the line width, since they make the line bulge.
std::vector<ImVec2> drop_close_points(const std::vector<ImVec2>& points, float thickness) {
  std::vector<ImVec2> spaced;
  for (const ImVec2 point : points) {
    const bool too_close = !spaced.empty() && std::hypot(point.x - spaced.back().x,
                                                         point.y - spaced.back().y) < thickness;
    if (!too_close) spaced.push_back(point);
  }
  if (spaced.size() > 1) spaced.back() = points.back();
  return spaced;
}

// The series' value at x by linear interpolation, or nullopt if x is outside the series.
std::optional<float> value_at(const Series& series, float x) {
  for (std::size_t i = 0; i < series.points.size(); ++i) {
    const ImVec2 to = series.points[i];
    if (to.x < x) continue;
    if (to.x == x) return to.y;
    if (i == 0) break;
    const ImVec2 from = series.points[i - 1];
    return from.y + (to.y - from.y) * (x - from.x) / (to.x - from.x);
  }
  return std::nullopt;
}

void show_values_tooltip(const Canvas& canvas, const Box& plot, const LineChart& chart) {
  float x = (canvas.pointer().x - plot.x) / plot.width * chart.x_max;
  if (chart.min_x_step > 0) x = std::round(x / chart.min_x_step) * chart.min_x_step;
  const float cursor_x = plot.x + plot.width * std::min(x / chart.x_max, 1.f);
  canvas.draw_list().AddLine({cursor_x, plot.y}, {cursor_x, plot.bottom()},
                             faded(canvas.theme().text_soft, 0.6f));
  std::string tooltip_text = labeled(chart.x_name, number_text(x, 1));
  for (const Series& series : chart.series) {
    const auto value = value_at(series, x);
    if (!value || series.name.empty()) continue;
    append(tooltip_text, {"\n", labeled(series.name, number_text(*value, 1))});
  }
  canvas.tooltip(tooltip_text);
}

// The plain hue's fill is too pale to stand out from the background.
ImU32 bar_color(const Theme& theme, const Hue& hue) {
  return is_idle(theme, hue) ? mixed(theme.line, theme.track, 0.45f) : hue.fill;
}

// The layout of a bar chart.
struct BarLayout {
  Box plot;  // the area for the bars, without the labels around it
  // The distance between bar centers, the bar width and the height of a line of text, in pixels.
  float pitch, bar_width, line_height;
  double y_max;            // the value at the top of the plot
  int label_stride = 1;    // label every nth bar so that labels don't collide
  bool staggered = false;  // put every second label on a lower line, instead of skipping it

  float x(double bar_index) const {
    return plot.x + pitch * (static_cast<float>(bar_index) + 0.5f);
  }
  float y(double value) const {
    return plot.bottom() - plot.height * static_cast<float>(value / y_max);
  }
};

BarLayout lay_out_bars(const Canvas& canvas, const Box& box, const BarChart& chart) {
  const float line_height = canvas.line_height(TextSize::small) + 3;
  double max_value = std::max(1e-9, chart.min_y_max);
  for (const Bar& bar : chart.bars) {
    max_value = std::max({max_value, bar.value, bar.expected.value_or(0)});
  }
  float level_label_width = 0;
  if (chart.level) {
    max_value = std::max(max_value, chart.level->value);
    level_label_width = 10 + canvas.text_width(chart.level->name, TextSize::small);
  }
  const bool has_header = !chart.y_name.empty() || !chart.expected_label.empty();
  BarLayout layout{};
  layout.line_height = line_height;
  layout.pitch = (box.width - level_label_width) /
                 static_cast<float>(std::max<std::size_t>(1, chart.bars.size()));
  float max_label_width = 0;
  // Numeric labels can be skipped, since readers can infer them, but names can't. Check whether any
  // bar with an odd index has a name, meaning a label that sorts after ':' and so after all digits.
  bool would_skip_names = false;
  for (const Bar& bar : chart.bars) {
    const TextSize size = bar.strong ? TextSize::small_strong : TextSize::small;
    max_label_width = std::max(max_label_width, canvas.text_width(bar.label, size));
    would_skip_names = would_skip_names || ((&bar - chart.bars.data()) % 2 == 1 && bar.label > ":");
  }
  layout.label_stride =
      std::max(1, static_cast<int>(std::ceil((max_label_width + 4) / layout.pitch)));
  layout.staggered = layout.label_stride == 2 && would_skip_names;
  const int lines_below = 1 + !chart.x_name.empty() + layout.staggered;
  const float top_margin = has_header ? 2 * line_height + 4 : line_height,
              bottom_margin = line_height * static_cast<float>(lines_below);
  layout.plot = {box.x, box.y + top_margin, box.width - level_label_width,
                 box.height - top_margin - bottom_margin};
  layout.bar_width = std::max(1.5f, std::min(layout.pitch * 0.72f, chart.max_bar_width));
  layout.y_max = max_value;
  return layout;
}

// Draws the axis names and the legend.
void draw_bar_legend(const Canvas& canvas, const Box& box, const BarLayout& layout,
                     const BarChart& chart) {
  const Theme& theme = canvas.theme();
  const float y = box.y + layout.line_height / 2;
  const TextStyle muted_style{.size = TextSize::small, .color = theme.text_soft};
  canvas.text({box.x, y}, chart.y_name, muted_style);
  canvas.muted_text({layout.plot.center().x, box.bottom() - layout.line_height / 2}, chart.x_name,
                    Align::center);
  float right = layout.plot.right();
  if (!chart.expected_label.empty()) {
    canvas.text({right, y}, chart.expected_label,
                {.size = TextSize::small, .color = theme.purple.text, .align = Align::right});
    right -= canvas.text_width(chart.expected_label, TextSize::small) + 4;
    draw_dashes(canvas, LineSegment{{right - 18, y}, {right, y}}, theme.purple.text, 2, 4);
  }
}

void draw_level(const Canvas& canvas, const BarLayout& layout, const Level& level) {
  const float y = layout.y(level.value);
  const float right = layout.plot.right();
  draw_dashes(canvas, LineSegment{{layout.plot.x, y}, {right + 4, y}}, level.color, 1.25f);
  canvas.text({right + 8, y}, level.name, {.size = TextSize::small, .color = level.color});
}

}  // namespace

void draw_bar_chart(const Canvas& canvas, const Box& box, const BarChart& chart) {
  const Theme& theme = canvas.theme();
  const BarLayout layout = lay_out_bars(canvas, box, chart);
  const Box& plot = layout.plot;
  const float line_height = layout.line_height, half_width = layout.bar_width / 2;
  if (chart.level) draw_level(canvas, layout, *chart.level);
  draw_bar_legend(canvas, box, layout, chart);

  // The emphasized bar always gets its label, and labels that would overlap it are skipped.
  const auto strong_bar =
      std::find_if(chart.bars.begin(), chart.bars.end(), [](const Bar& bar) { return bar.strong; });
  const auto is_labeled = [&](std::size_t i) {
    const auto distance_to_strong =
        std::abs(static_cast<int>(i) - static_cast<int>(strong_bar - chart.bars.begin()));
    if (layout.staggered ||
        (strong_bar != chart.bars.end() && distance_to_strong < layout.label_stride))
      return layout.staggered || distance_to_strong == 0;
    return i % static_cast<std::size_t>(layout.label_stride) == 0;
  };
  for (std::size_t i = 0; i < chart.bars.size(); ++i) {
    const Bar& bar = chart.bars[i];
    const float center = layout.x(static_cast<double>(i));
    const float top = layout.y(bar.value);
    const Box column{center - half_width, top, layout.bar_width, plot.bottom() - top};
    const ImU32 color = bar_color(theme, bar.hue);
    const float radius = layout.bar_width > 6 ? std::min(4.f, column.height / 2) : 0;
    canvas.rounded(column, color, radius);
    canvas.rounded({column.x, plot.bottom() - radius, column.width, radius}, color,
                   0);  // a square foot
    if (bar.expected) {
      const float y = layout.y(*bar.expected);
      draw_dashes(canvas, LineSegment{{center - half_width - 3, y}, {center + half_width + 3, y}},
                  theme.purple.text, 2, 4);
    }
    const std::string value =
        bar.value_label.empty() ? number_text(bar.value, chart.decimals) : bar.value_label;
    // Skip values that don't fit. The tooltip still shows them.
    const TextSize value_size = layout.pitch >= 56 ? TextSize::medium_strong : TextSize::small;
    const float value_width = canvas.text_width(value, value_size);
    if (value_width <= layout.pitch) {
      // Move the value above the expected-value line if that would strike through it.
      const float expected_y = bar.expected ? layout.y(*bar.expected) : top;
      const float y =
          (expected_y < top && expected_y > top - line_height ? expected_y : top) - line_height / 2;
      if (chart.level) {
        // Clear the space around the value so that a level's dashes don't look like a minus sign.
        const float half_clear_width = std::min(value_width / 2 + 7, layout.pitch * 0.63f);
        canvas.draw_list().AddRectFilled({center - half_clear_width, y - 7},
                                         {center + half_clear_width, y + 7}, theme.region);
      }
      canvas.text({center, y}, value, {.size = value_size, .align = Align::center});
    }
    const TextSize size = bar.strong ? TextSize::small_strong : TextSize::small;
    if (is_labeled(i)) {
      const float stagger_offset = layout.staggered && i % 2 == 1 ? line_height : 0;
      canvas.text({center, plot.bottom() + line_height / 2 + 1 + stagger_offset}, bar.label,
                  {.size = size, .align = Align::center});
    }
    if (canvas.is_hovered(Box{center - layout.pitch / 2, box.y, layout.pitch, box.height})) {
      canvas.tooltip(bar.tip.empty() ? labeled(bar.label, value) : bar.tip);
    }
  }
  canvas.draw_list().AddLine({plot.x, plot.bottom()}, {plot.right(), plot.bottom()}, theme.line,
                             1.25f);
}

void draw_bar_rows(const Canvas& canvas, const Box& box, const std::vector<Bar>& bars) {
  const Theme& theme = canvas.theme();
  constexpr float max_row_height = 72, gap = 8;
  const float pitch = std::min(box.height / static_cast<float>(bars.size()), max_row_height);
  float labels_width = 0, values_width = 0;
  double max_value = 1e-9;
  for (const Bar& bar : bars) {
    labels_width = std::max(labels_width, canvas.text_width(bar.label, TextSize::small_strong));
    values_width =
        std::max(values_width, canvas.text_width(bar.value_label, TextSize::small_strong));
    max_value = std::max({max_value, bar.value, bar.expected.value_or(0)});
  }
  const float left = box.x + labels_width + gap,
              max_bar_length = box.width - labels_width - values_width - 2 * gap;
  float y = box.y + pitch / 2;
  for (const Bar& bar : bars) {
    const float right = left + max_bar_length * static_cast<float>(bar.value / max_value);
    const float half_height = pitch * 0.36f;
    canvas.rounded({left, y - half_height, right - left, 2 * half_height},
                   bar_color(theme, bar.hue), 3);
    canvas.text({left - gap, y}, bar.label,
                {bar.strong ? TextSize::small_strong : TextSize::small, 0, Align::right});
    float content_right = right;
    if (bar.expected) {
      const float x = left + max_bar_length * static_cast<float>(*bar.expected / max_value);
      draw_dashes(canvas, LineSegment{{x, y - half_height - 3}, {x, y + half_height + 3}},
                  theme.purple.text, 2, 4);
      content_right = std::max(content_right, x);
    }
    canvas.text({content_right + gap, y}, bar.value_label, {.size = TextSize::small_strong});
    if (!bar.tip.empty() && canvas.is_hovered(Box{box.x, y - pitch / 2, box.width, pitch})) {
      canvas.tooltip(bar.tip);
    }
    y += pitch;
  }
  canvas.draw_list().AddLine({left, box.y}, {left, y - pitch / 2}, theme.line, 1.25f);
}

std::vector<Series> expected_and_measured(const Theme& theme, std::string_view expected_label,
                                          std::vector<ImVec2> expected,
                                          std::string_view measured_label,
                                          std::vector<ImVec2> measured) {
  return {
      {.name = expected_label, .points = std::move(expected), .hue = theme.blue, .dashed = true},
      {.name = measured_label,
       .points = std::move(measured),
       .hue = theme.orange,
       .markers = true}};
}

void draw_line_chart(const Canvas& canvas, const Box& box, const LineChart& chart) {
  const Theme& theme = canvas.theme();
  const float line_height = canvas.line_height(TextSize::small) + 2;
  const float left_margin =
      10 + std::max(canvas.text_width(number_text(chart.y_max), TextSize::small),
                    canvas.text_width(number_text(tick_step(chart.y_max, 4)), TextSize::small));
  // The legend gets a line of its own if it doesn't fit next to the title of the y axis.
  float header_width = canvas.text_width(chart.y_name, TextSize::small) + 12;
  for (const Series& series : chart.series) {
    if (!series.name.empty()) header_width += canvas.text_width(series.name, TextSize::small) + 40;
  }
  const float header_height = header_width > box.width ? 2 * line_height : line_height;
  const Box plot{box.x + left_margin, box.y + header_height + 10, box.width - left_margin - 14,
                 box.height - header_height - 2 * line_height - 14};
  const auto to_pixels = [&](ImVec2 point) {
    return ImVec2{plot.x + plot.width * point.x / chart.x_max,
                  plot.bottom() - plot.height * std::min(point.y / chart.y_max, 1.f)};
  };
  const TextStyle muted_style{.size = TextSize::small, .color = theme.text_soft};

  const float y_step = tick_step(chart.y_max, plot.height < 90 ? 2 : 4);
  for (float y = 0; y <= chart.y_max * 1.001f; y += y_step) {
    const ImVec2 at = to_pixels({0, y});
    canvas.rounded({at.x, at.y - 0.5f, plot.width, 1}, theme.track, 0);
    canvas.muted_text({plot.x - 6, at.y}, number_text(y), Align::right);
  }
  const float x_step = std::max(
      chart.min_x_step, tick_step(chart.x_max, std::max(2, static_cast<int>(plot.width / 60))));
  for (float x = 0; x <= chart.x_max * 1.001f; x += x_step) {
    const ImVec2 at = to_pixels({x, 0});
    canvas.draw_list().AddLine(at, {at.x, at.y + 4}, theme.line);
    canvas.muted_text({at.x, at.y + 4 + line_height / 2}, number_text(x), Align::center);
  }
  canvas.draw_list().AddLine({plot.x, plot.bottom()}, {plot.right(), plot.bottom()}, theme.line,
                             1.25f);
  canvas.text({plot.x - left_margin + 4, box.y + line_height / 2}, chart.y_name, muted_style);
  canvas.muted_text({plot.center().x, box.bottom() - line_height / 2}, chart.x_name, Align::center);

  float legend_x = plot.right();
  for (const Series& series : chart.series) {
    const ImU32 color = stroke_color(theme, series.hue);
    std::vector<ImVec2> points;
    for (const ImVec2 point : series.points) points.push_back(to_pixels(point));
    if (series.dashed) {
      draw_dashed_line(canvas, points, color, 1.75f);
    } else {
      constexpr float thickness = 2.25f;
      const std::vector<ImVec2> spaced = drop_close_points(points, thickness);
      canvas.draw_list().AddPolyline(spaced.data(), static_cast<int>(spaced.size()), color, 0,
                                     thickness);
    }
    if (series.markers) {
      for (const ImVec2 point : points) {
        canvas.disc(point, points.size() <= 2 ? 5 : 3.5f, color);
      }
    }
    if (series.name.empty()) continue;
    legend_x -= canvas.text_width(series.name, TextSize::small);
    if (legend_x - 24 < box.x) continue;
    const float legend_y = box.y + header_height - line_height / 2;
    canvas.text({legend_x, legend_y}, series.name,
                {.size = TextSize::small, .color = text_color(theme, series.hue)});
    const LineSegment legend_line{{legend_x - 24, legend_y}, {legend_x - 5, legend_y}};
    if (series.dashed) {
      draw_dashes(canvas, legend_line, color, 1.75f, 5);
    } else {
      canvas.draw_list().AddLine(legend_line.from, legend_line.to, color, 2.25f);
    }
    legend_x -= 40;
  }
  if (canvas.is_hovered(plot)) show_values_tooltip(canvas, plot, chart);
}

}  // namespace microsims
