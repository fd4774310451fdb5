#include "grow_a_database/experiments.hpp"

#include <algorithm>
#include <tuple>

#include "grow_a_database/narrator/labels.hpp"
#include "grow_a_database/text_lists.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/diagrams/legend.hpp"

namespace microsims::growth_sim {

namespace texts = grow_a_database_texts;

namespace {

// Cached, because the search is too slow to repeat in every frame.
const DesignMap& map_of(const GrowADatabase& model) {
  const auto& demand = model.database().demand();
  const std::tuple inputs{demand.requests,  demand.write_share, demand.rows,
                          demand.hot_share, model.goals(),      model.costs()};
  static DesignMap map;
  static std::optional<std::remove_const_t<decltype(inputs)>> known;
  if (known != inputs) map = map_designs(demand, model.goals(), model.costs());
  known = inputs;
  return map;
}

}  // namespace

void draw_map(const Canvas& canvas, const Box& box, const GrowADatabase& model) {
  const Theme& theme = canvas.theme();
  const Hue* hues[] = {&theme.plain, &theme.teal, &theme.blue, &theme.orange};
  const DesignMap& map = map_of(model);
  canvas.answer().lines = {map_finding(model, map), texts::map_words};
  canvas.muted_text({box.x, box.y + 8}, texts::map_y);
  const Box plot{box.x + 34, box.y + 20, box.width - 48, box.height - 78};
  const float width = plot.width / DesignMap::columns,
              height = plot.height / static_cast<float>(map.rows);
  for (int row = 0; row < map.rows; ++row) {
    const float y = plot.bottom() - height * static_cast<float>(row + 1);
    if (height >= 16 || row % 2 == 0)
      canvas.muted_text({plot.x - 6, y + height / 2}, number_text(100 * map.write_shares[row], 0),
                        Align::right);
    for (int column = 0; column < DesignMap::columns; ++column) {
      canvas.rounded(
          {plot.x + width * static_cast<float>(column) + 1, y + 1, width - 2, height - 2},
          hues[map.kinds[row][column]]->fill, 0);
    }
  }
  canvas.draw_list().AddCircle({plot.x + width * (static_cast<float>(map.own_column) + 0.5f),
                                plot.bottom() - height * (static_cast<float>(map.own_row) + 0.5f)},
                               7, theme.text, 0, 2.5f);
  for (int each = map.own_column % 3; each < DesignMap::columns; each += 3) {
    canvas.muted_text({plot.x + width * (static_cast<float>(each) + 0.5f), plot.bottom() + 10},
                      number_text(map.requests[each], 0), Align::center);
  }
  canvas.muted_text({plot.center().x, plot.bottom() + 26}, texts::map_x, Align::center);
  std::vector<LegendEntry> entries;
  for (int kind = 0; kind <= DesignMap::shards; ++kind) {
    const auto has_kind = [kind](const auto& row) {
      return std::count(std::begin(row), std::end(row), kind) > 0;
    };
    if (std::none_of(map.kinds, map.kinds + map.rows, has_kind)) continue;
    entries.push_back({Sign::square, *hues[kind], texts::map_kinds[kind]});
  }
  draw_legend(canvas, {box.x, plot.bottom() + 34, box.width, 24}, entries);
}

// The current, saved and cheapest designs side by side.
void explain_solutions(const Canvas& canvas, const Box&, const GrowADatabase& model) {
  if (model.measuring()) {
    canvas.answer().lines = {texts::watch_change};
    return;
  }
  const std::vector<Metric> columns[] = {comparison(model, model.comparable()),
                                         comparison(model, model.kept()),
                                         comparison(model, model.cheapest())};
  auto& [lines, table] = canvas.answer();
  if (const auto& cheapest = model.cheapest()) {
    lines.push_back(
        fill(texts::cheapest_has, {{"least", hourly_cost_text(cheapest->gauges.cost_per_hour)},
                                   {"remedies", remedies_of(cheapest->setup)}}));
  } else {
    lines.emplace_back(texts::cheapest_none);
  }
  if (model.has_server_incident()) lines.emplace_back(texts::without_incident);
  table = {{{""}}};
  for (const Named& row : texts::solution_rows) table.push_back({{row.label}});
  table.push_back({{texts::row_targets}});
  for (std::size_t column = 0; column < std::size(columns); ++column) {
    const std::vector<Metric>& metrics = columns[column];
    if (metrics.empty()) continue;
    table.front().push_back({texts::solution_names[column]});
    for (std::size_t row = 0; row < std::size(texts::solution_rows); ++row) {
      const Metric& metric = find_metric(metrics, texts::solution_rows[row].id);
      table[row + 1].push_back({value_text(metric), metric.tone});
    }
    const bool misses = std::any_of(metrics.begin(), metrics.end(),
                                    [](const Metric& metric) { return metric.tone == Tone::bad; });
    table.back().push_back(misses ? Cell{texts::targets_missed, Tone::bad}
                                  : Cell{texts::targets_met, Tone::good});
  }
}

void explain_failures(const Canvas& canvas, const Box&, const GrowADatabase& model) {
  using distributed::growth::Failure;
  const auto row = [&model](Text incident, Failure failure) -> std::vector<Cell> {
    const auto after = distributed::growth::gauges_after(
        model.database().setup(), model.database().demand(), failure, model.costs());
    return {{incident},
            {percent_text(after.answered_share, 0)},
            model.survives(failure) ? Cell{texts::survives, Tone::good}
                                    : Cell{texts::breaks, Tone::bad}};
  };
  canvas.answer().lines = {crash_finding(model), texts::needs_for_survival};
  canvas.answer().table = {{{texts::event}, {texts::fact_answered}, {texts::column_outcome}},
                           row(texts::event_machine, Failure::machine),
                           row(texts::event_region, Failure::region)};
}

void explain_assumptions(const Canvas& canvas, const Box&, const GrowADatabase&) {
  canvas.answer().lines = {texts::assumed_price, texts::assumed_work, texts::assumed_connections,
                           texts::assumed_cache, texts::assumed_backup};
}

}  // namespace microsims::growth_sim
