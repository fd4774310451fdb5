// The sim's declaration and its experiments.

#include <cmath>

#include "replication_topology_comparison/latency.hpp"
#include "replication_topology_comparison/model.hpp"
#include "replication_topology_comparison/staging.hpp"
#include "replication_topology_comparison/story.hpp"
#include "replication_topology_comparison/view.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/diagrams/metrics.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims {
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
      fill(texts::distance_setup, {{"latency", ms_text(world.between_ms)}, {"mode", mode}}),
      texts::distance_note};
  draw_latency_chart(canvas, box, std::move(bars), texts::topology);
}

void explain_ratings(const Canvas& canvas, const Box&, const ReplicationTopologyComparison&) {
  auto& [lines, table] = canvas.answer();
  lines = {texts::scorecard_finding, texts::scorecard_links, texts::scorecard_failover};
  table = {{{""}}};
  for (const Topology topology : all_topologies) table[0].push_back({title_of(topology)});
  for (const texts::Score& score : texts::scores) {
    table.push_back({{score.label}});
    for (std::size_t i = 0; i < all_topologies.size(); ++i) {
      table.back().push_back(
          {fill(texts::score_said, {{"rating", score.ratings[i]}, {"reason", score.reasons[i]}})});
    }
  }
}

template <Topology topology>
void explain_measurements(const Canvas& canvas, const Box&,
                          const ReplicationTopologyComparison& model) {
  canvas.answer().lines = {model.explanation(topology)};
  canvas.answer().table = table_of({title_of(topology), model.measured(topology)});
}

// The scorecard's tests answer the unlisted ones.
constexpr Question questions[] = {
    {"leader", texts::ask_leader, "replication", draw_with_model<draw_cost_of_waiting>, 220, false},
    {"conflicts", texts::ask_conflicts, "conflicts",
     draw_with_model<explain_measurements<Topology::multi_leader>>, 0, false},
    {"quorum", texts::ask_quorum, "w,r,write-to-all",
     draw_with_model<explain_measurements<Topology::leaderless>>, 0, false},
    {"distance", texts::ask_distance, "regions,between,client-in-b",
     draw_with_model<draw_cost_of_distance>, 220, false},
    {"scorecard", texts::ask_scorecard, "", draw_with_model<explain_ratings>}};

constexpr Named moments[] = {{"elected", texts::moment_failover},
                             {"conflict", texts::moment_conflict},
                             {"lost", texts::moment_lost},
                             {"settled", texts::moment_resolved}};

class ComparisonView : public ViewOf<ReplicationTopologyComparison> {
  void draw(Canvas& canvas, const Box& area, const ReplicationTopologyComparison& model) override {
    using topology_scene::Layout;
    cast::Board board{canvas, area, model};
    if (board.has_layout(Layout::bank)) return topology_scene::draw_bank(board, model);
    if (board.has_layout(Layout::race)) return topology_scene::draw_race(board, model);
    topology_scene::draw_comparison(board, model);
  }
};

}  // namespace

extern const Sim replication_topology_comparison;
const Sim replication_topology_comparison = sim_of<ReplicationTopologyComparison, ComparisonView>(
    {.id = "replication-topology-comparison",
     .title = replication_topology_comparison_texts::title,
     .texts = replication_topology_comparison_texts::all_texts,
     .step = 0.15,
     .first = "topology,simulate-write,reset",
     .moved_from_experiments = "replication,conflicts,keep-first,keep-second,w,r,write-to-all,link",
     .settings =
         {.reset_scene =
              "replication,conflicts,w,r,write-to-all,link,hold-copies,regions,between,client-in-b",
          .change_view = "topology"},
     .unlisted = "write-all,concurrent-all,replication,conflicts,keep-first,keep-second,w,r,"
                 "write-to-all,link,hold-copies,regions,between,client-in-b",
     .has_controls_on_top = true,
     .questions = questions,
     .tasks = replication_topology_comparison_story,
     .moments = moments,
     .defaults = "skip-down-nodes=true",
     .has_board = true,
     .shows = show(topology_scene::Layout::compared),
     .is_specified = true});

}  // namespace microsims
