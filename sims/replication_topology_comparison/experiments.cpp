#include "replication_topology_comparison/experiments.hpp"

#include <cmath>

#include "replication_topology_comparison/model/latency.hpp"
#include "replication_topology_comparison/model/model.hpp"
#include "replication_topology_comparison/narrator/narrator.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/diagrams/metrics.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims::topology_sim {
namespace {

namespace texts = replication_topology_comparison_texts;

void draw_latency_chart(const Canvas& canvas, const Box& box, std::vector<Bar> bars, Text x_name) {
  for (Bar& bar : bars) bar.value_label = ms_text(std::round(bar.value));
  draw_bar_chart(canvas, box,
                 {.bars = std::move(bars),
                  .max_bar_width = 96,
                  .y_name = texts::chart_latency,
                  .x_name = x_name});
}

void explain_measurements(const Canvas& canvas, const ReplicationTopologyComparison& model,
                          Topology topology) {
  canvas.answer().lines = {explanation_of(model.rules(), topology)};
  canvas.answer().table = table_of({title_of(topology), model.measured(topology)});
}

}  // namespace

void draw_cost_of_waiting(const Canvas& canvas, const Box& box,
                          const ReplicationTopologyComparison& model) {
  std::vector<Bar> bars;
  for (const Named& mode : texts::modes) {
    Rules rules = model.rules();
    rules.mode = static_cast<distributed::replication::ReplicationMode>(bars.size());
    const bool is_current = rules.mode == model.rules().mode;
    bars.push_back({mode.label, mean_write_latency(model.world(), rules, Topology::single_leader),
                    is_current ? canvas.theme().orange : canvas.theme().plain, is_current});
  }
  canvas.answer().lines = {fill(texts::leader_finding, {{"async", ms_text(bars[0].value)},
                                                        {"semi", ms_text(bars[1].value)},
                                                        {"sync", ms_text(bars[2].value)}})};
  draw_latency_chart(canvas, box, std::move(bars), texts::chart_mode);
}

void draw_cost_of_distance(const Canvas& canvas, const Box& box,
                           const ReplicationTopologyComparison& model) {
  World world = model.world();
  // One region has no distance to show.
  if (!world.regions) world.regions = world.client_in_b = true;
  std::vector<Bar> bars;
  for (const Topology topology : all_topologies) {
    bars.push_back({title_of(topology),
                    std::round(mean_write_latency(world, model.rules(), topology)),
                    canvas.theme().orange});
  }
  const bool is_far = world.client_in_b;
  const Text mode = texts::modes[static_cast<std::size_t>(model.rules().mode)].label;
  canvas.answer().lines = {
      fill(is_far ? texts::distance_finding : texts::distance_near,
           {{"single", ms_text(bars[0].value)},
            {"multi", ms_text(bars[1].value)},
            {"leaderless", ms_text(bars[2].value)},
            {"mode", mode}}),
      fill(texts::distance_regions, {{"latency", ms_text(world.between_ms)}, {"mode", mode}}),
      texts::distance_note};
  draw_latency_chart(canvas, box, std::move(bars), texts::topology);
}

void explain_ratings(const Canvas& canvas, const Box&, const ReplicationTopologyComparison&) {
  auto& [lines, table] = canvas.answer();
  lines = {texts::scorecard_finding, texts::scorecard_links, texts::scorecard_failover};
  table = {{{""}}};
  for (const Topology topology : all_topologies) table[0].push_back({title_of(topology)});
  for (std::size_t row = 0; row < all_trials.size(); ++row) {
    const texts::Score& score = texts::scores[row];
    table.push_back({{score.label}});
    for (std::size_t i = 0; i < all_topologies.size(); ++i) {
      table.back().push_back(
          {fill(texts::score_said,
                {{"rating", score.ratings[i]}, {"reason", texts::rating_reasons[row][i]}})});
    }
  }
}

void explain_conflicts(const Canvas& canvas, const Box&,
                       const ReplicationTopologyComparison& model) {
  explain_measurements(canvas, model, Topology::multi_leader);
}

void explain_quorums(const Canvas& canvas, const Box&, const ReplicationTopologyComparison& model) {
  explain_measurements(canvas, model, Topology::leaderless);
}

}  // namespace microsims::topology_sim
