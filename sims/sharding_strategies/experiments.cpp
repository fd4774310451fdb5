#include "sharding_strategies/experiments.hpp"

#include <algorithm>
#include <cmath>

#include "partition/fan_out.hpp"
#include "sharding_strategies/narrator/labels.hpp"
#include "sharding_strategies/text_lists.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/model/words.hpp"

namespace microsims::sharding_sim {

namespace texts = sharding_strategies_texts;

namespace {

bool is_geographic(const ShardingStrategies& model) {
  return model.table().scheme().strategy == distributed::Strategy::geographic;
}

}  // namespace

void draw_methods(const Canvas& canvas, const Box& box, const ShardingStrategies& model) {
  const Theme& theme = canvas.theme();
  const int shards = model.shards();
  const auto& methods = model.comparison().methods;
  std::vector<Bar> bars;
  for (std::size_t i = 0; i < methods.size(); ++i) {
    const bool is_selected = methods[i].scheme.same_method(model.table().scheme());
    const double moved = methods[i].movement.moved;
    bars.push_back({.label = texts::methods[i],
                    .value = moved,
                    .hue = theme.orange,
                    .strong = is_selected,
                    .value_label = percent_text(moved, 0)});
  }
  canvas.answer().lines = {
      fill(texts::methods_finding, {{"shards", shards},
                                    {"more", shards + 1},
                                    {"share", percent_text(methods[0].movement.moved, 0)},
                                    {"least", percent_text(1.0 / (shards + 1), 0)}})};
  const distributed::Column key = model.table().scheme().key;
  const Text note = is_geographic(model)                  ? texts::methods_geographic
                    : key == distributed::Column::user_id ? texts::methods_uneven
                                                          : texts::methods_lumpy;
  canvas.answer().lines.push_back(fill(note, {{"key", texts::key_names[static_cast<int>(key)]}}));
  Box figure = box;
  figure.height = std::min(figure.height - 22, 36 * static_cast<float>(bars.size()));
  figure.y += (box.height - 22 - figure.height) / 2;
  draw_bar_rows(canvas, figure, bars);
  canvas.muted_text({figure.center().x, figure.bottom() + 12}, texts::methods_axis, Align::center,
                    figure.width);
}

void draw_keys(const Canvas& canvas, const Box& box, const ShardingStrategies& model) {
  const Theme& theme = canvas.theme();
  const auto& keys = model.comparison().keys;
  const double even = 100.0 / model.shards();
  std::vector<Bar> bars;
  std::size_t worst = 0;
  for (const distributed::Fullest& key : keys) {
    const std::size_t index = bars.size();
    if (key.next > keys[worst].next) worst = index;
    bars.push_back({texts::columns[index].label, 100 * key.next,
                    key.next > 0.5 ? theme.red : theme.orange,
                    index == static_cast<std::size_t>(model.table().scheme().column())});
  }
  canvas.answer().lines = {
      fill(texts::keys_finding,
           {{"by", texts::by[static_cast<int>(model.table().scheme().strategy)]},
            {"key", texts::key_names[worst]},
            {"share", percent_text(keys[worst].next, 0)}}),
      texts::keys_advice};
  if (is_geographic(model)) {
    const auto country = static_cast<std::size_t>(distributed::Column::country);
    bars = {bars[country]};
    canvas.answer().lines = {
        fill(texts::keys_geographic, {{"share", percent_text(keys[country].next, 0)}}),
        texts::keys_geographic_advice};
  }
  draw_bar_chart(canvas, box,
                 {.bars = bars,
                  .level = Level{even, texts::even_share, theme.text_soft},
                  .max_bar_width = 110,
                  .min_y_max = 100,
                  .y_name = texts::keys_axis,
                  .x_name = texts::shard_key});
}

void draw_fan_out(const Canvas& canvas, const Box& box, const ShardingStrategies& model) {
  const double p = model.slow_share();
  const auto expected = [p](double shards) {
    return 100 * distributed::slow_probability(p, static_cast<std::size_t>(std::lround(shards)));
  };
  canvas.answer().lines = {
      fill(texts::fan_out_finding,
           {{"p", percent_text(p)},
            {"share", percent_text(distributed::slow_probability(p, 100), 0)}}),
      texts::fan_out_reason};
  std::vector<ImVec2> measured;
  for (const double share : model.fan_out()) {
    measured.push_back({static_cast<float>(ShardingStrategies::shards_asked[measured.size()]),
                        static_cast<float>(100 * share)});
  }
  draw_line_chart(
      canvas, box,
      {.series = expected_and_measured(canvas.theme(), texts::expected, curve(1, 100, 99, expected),
                                       texts::queries_5000, std::move(measured)),
       .x_max = 100,
       .y_max = 100,
       .x_name = texts::shards_queried,
       .y_name = texts::slow_queries});
}

void explain_lookups(const Canvas& canvas, const Box&, const ShardingStrategies& model) {
  const bool has_directory = model.router().has_directory();
  canvas.answer().lines = {has_directory ? texts::cached_with : texts::cached_without};
  if (!has_directory) return;
  Table& table = canvas.answer().table;
  table = {{{texts::cached}, {stage_texts::predicted}, {stage_texts::measured}}};
  for (const Metric& metric : model.lookups())
    table.push_back({{metric.label}, {expected_text(metric)}, {value_text(metric)}});
}

}  // namespace microsims::sharding_sim
