// The figure: three panels, the switch of the test that they show, and the scorecard.

#include "replication_topology_comparison/view/figure.hpp"

#include <cmath>

namespace microsims::topology_scene {
namespace {

using namespace cast;

constexpr PanelPlan wide_figure{.gap = 14,
                                .margin = 16,
                                .radius = 35,
                                .radii = 6.2f,
                                .least_radius = 30,
                                .title = Size::subhead,
                                .foot = {3.1f, 3.6f}};
constexpr PanelPlan narrow_figure{.gap = 4,
                                  .margin = 5,
                                  .radius = 19,
                                  .radii = 8,
                                  .least_radius = 15,
                                  .shoulder = 0.74f,
                                  .neck = 0.26f,
                                  .title = Size::label,
                                  .foot = {4.15f, 4.4f}};
// On the narrow board, the panel that a goal judges gets the room of the other two.
constexpr PanelPlan judged_panel{.gap = 4,
                                 .margin = 10,
                                 .radius = 27,
                                 .radii = 7.4f,
                                 .least_radius = 22,
                                 .title = Size::subhead,
                                 .foot = {3.1f, 3.4f},
                                 .client = PanelPlan::Client::beside_title};
constexpr PanelPlan side_panel{.gap = 4,
                               .margin = 5,
                               .radius = 14,
                               .radii = 6,
                               .least_radius = 11,
                               .title = Size::label,
                               .foot = {1.5f, 1.7f},
                               .client = PanelPlan::Client::hidden};

// The arrows pulse when the figure first comes into view, and in a panel that was just chosen.
float pulse_in(const Canvas& canvas, const ReplicationTopologyComparison& model,
               Topology topology) {
  constexpr float pulses = 3;
  constexpr float seconds = 4;
  const Mark* command = model.record().last_command();
  float progress = 1;
  if (model.trial() || model.moving() || !canvas.is_figure) return 0;
  if (!command) progress = canvas.tween("pulse", canvas.has_been_seen ? 1 : 0, seconds);
  if (command && command->id == "topology" && topology == model.topology())
    progress = canvas.entrance(phrase({"pulse ", id_of(topology)}), seconds);
  // A tween eases out, and this undoes that.
  return progress < 1 ? pulses * (1 - std::cbrt(1 - progress)) : 0;
}

void draw_judged_panels(Board& board, const ReplicationTopologyComparison& model, Box area) {
  Box side = third_of(area, Topology::leaderless, side_panel.gap);
  cut_right(area, side.width + side_panel.gap);
  const float gap = 2.5f * side_panel.gap;
  const float height = (side.height - gap) / 2;
  draw_panel(board, model, Topology::single_leader, judged_panel, area, 0);
  draw_panel(board, model, Topology::multi_leader, side_panel, cut_top(side, height), 0);
  draw_panel(board, model, Topology::leaderless, side_panel, cut_bottom(side, height), 0);
}

}  // namespace

void draw_panels(Board& board, const ReplicationTopologyComparison& model, const Box& area) {
  const PanelPlan& plan = board.pick(wide_figure, narrow_figure);
  const auto draw = [&](Topology topology) {
    draw_panel(board, model, topology, plan, third_of(area, topology, plan.gap),
               pulse_in(board.canvas(), model, topology));
  };
  // The highlighted panel goes last, so that its deposit can be dragged over the others.
  for (const Topology topology : all_topologies) {
    if (topology != model.topology()) draw(topology);
  }
  draw(model.topology());
}

void draw_comparison(Board& board, const ReplicationTopologyComparison& model) {
  const bool enlarges_judged = board.pick(false, true) && model.drill() != Drill::none;
  Box area = board.bounds().inset_by(board.pick(10.f, 4.f));
  draw_scorecard(board, model, area);
  if (enlarges_judged) draw_column_headings(board, area);
  draw_trial_switch(board, model, area);
  cut_bottom(area, 0.45f * board.em());
  enlarges_judged ? draw_judged_panels(board, model, area) : draw_panels(board, model, area);
}

}  // namespace microsims::topology_scene
