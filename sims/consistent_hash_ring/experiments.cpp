#include "consistent_hash_ring/experiments.hpp"

#include <algorithm>
#include <cmath>

#include "consistent_hash_ring/narrator/summary.hpp"
#include "consistent_hash_ring/view/dial.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/model/words.hpp"

namespace microsims::ring_sim {

void draw_methods(const Canvas& canvas, const Box& box, const ConsistentHashRing& model) {
  const Theme& theme = canvas.theme();
  const auto& change = model.compared_change();
  std::vector<Bar> bars;
  for (const distributed::MethodMoves& method : model.methods()) {
    const bool is_ring = bars.empty(), is_hash_mod = bars.size() + 1 == model.methods().size();
    const double share = static_cast<double>(method.moved) / max_keys;
    auto hue = theme.teal;
    if (is_hash_mod) hue = theme.red;
    if (is_ring) hue = theme.orange;
    bars.push_back({.label = method_name(bars.size()),
                    .value = share,
                    .hue = hue,
                    .expected = is_hash_mod ? change.hash_mod_law() : change.least(),
                    .value_label = percent_text(share, 1)});
  }
  canvas.answer().lines = {describe_methods(model), texts::methods_note, texts::methods_explained};
  if (model.settings().has_limit()) canvas.answer().lines.push_back(texts::without_limit);
  const float height = std::min(box.height - 24, 180.f);
  draw_bar_rows(canvas, {box.x, box.y, box.width, height}, bars);
  canvas.muted_text({box.center().x, box.y + height + 14}, texts::methods_axis, Align::center);
}

void draw_evenness(const Canvas& canvas, const Box& box, const ConsistentHashRing& model) {
  const auto nodes = static_cast<std::uint32_t>(model.nodes().size());
  const auto measured = curve(1, 50, 49, [&](double vnodes) {
    return 100 * model.spread_with(static_cast<int>(vnodes)).variation();
  });
  const auto expected = curve(1, 50, 49, [&](double vnodes) {
    return 100 * distributed::expected_ring_variation(nodes, static_cast<std::uint32_t>(vnodes));
  });
  float highest = expected.front().y;
  for (const ImVec2 point : measured) highest = std::max(highest, point.y);
  const ImVec2 current = measured[static_cast<std::size_t>(model.settings().vnodes - 1)];
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {texts::spread_finding, describe_spread(model)};
  if (model.settings().has_limit()) canvas.answer().lines.push_back(texts::without_limit);
  draw_line_chart(
      canvas, box,
      {.series = {{texts::spread_law, expected, theme.blue, true},
                  {texts::spread_measured, measured, theme.orange},
                  {.name = "", .points = {current}, .hue = theme.orange, .markers = true}},
       .x_max = 50,
       .y_max = std::ceil(highest / 20) * 20,
       .x_name = texts::vnodes,
       .y_name = texts::spread_axis});
}

}  // namespace microsims::ring_sim
