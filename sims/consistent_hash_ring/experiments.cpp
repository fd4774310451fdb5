#include "consistent_hash_ring/experiments.hpp"

#include <algorithm>
#include <cmath>

#include "consistent_hash_ring/narrator/summary.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "consistent_hash_ring/view/dial.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/model/words.hpp"

namespace microsims::ring_sim {

namespace texts = consistent_hash_ring_texts;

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

void draw_limit(const Canvas& canvas, const Box& box, const ConsistentHashRing& model) {
  const Theme& theme = canvas.theme();
  const double mean = max_keys / static_cast<double>(model.nodes().size());
  BarChart chart{
      .bars = {}, .min_y_max = 2 * mean, .y_name = texts::limit_axis, .x_name = texts::node_axis};
  const Sample& sample = model.sample();
  for (const distributed::Node& node : model.nodes()) {
    chart.bars.push_back({.label = node_label(node.id),
                          .value = sample.keys[node.id],
                          .hue = owner_hue(theme, node.id),
                          .key = phrase({"limited ", node.id})});
  }
  const auto add_level = [&](double keys, Text label, ImU32 color) {
    chart.levels.push_back({keys, fill(label, {{"count", number_text(keys, 0)}}), color});
  };
  add_level(mean, texts::average, theme.text_soft);
  if (const auto capacity = model.capacity_for(max_keys))
    add_level(*capacity, texts::most, theme.red.text);
  canvas.answer().lines = {
      fill(model.settings().has_limit() ? texts::limit_finding : texts::limit_finding_none,
           {{"times", number_text(sample.peak_load, 2)}})};
  if (!model.settings().has_limit() && model.settings().vnodes > 1 && sample.peak_load <= 1.25) {
    canvas.answer().lines.push_back(texts::limit_not_needed);
  }
  draw_bar_chart(canvas, box, chart);
}

void list_replicas(const Canvas& canvas, const Box&, const ConsistentHashRing& model) {
  auto& [lines, table] = canvas.answer();
  lines = {texts::copies_rule};
  if (model.settings().replicas() == 1) return lines.push_back(texts::copies_off);
  table = {{{texts::head_key}, {texts::head_owner}, {texts::head_copies}}};
  const auto rows = std::min<std::size_t>(model.outcome().keys.size(), max_named_keys);
  for (std::size_t i = 0; i < rows; ++i) {
    const auto nodes = model.replicas_of(model.outcome().keys[i]);
    std::vector<std::string> others;
    for (std::size_t replica = 1; replica < nodes.size(); ++replica) {
      others.push_back(node_label(nodes[replica]));
    }
    table.push_back({{key_label(i)}, {node_label(nodes.front())}, {list_of(others)}});
  }
}

}  // namespace microsims::ring_sim
