// The figure: three panels, the switch of the test that they show, and the scorecard.

#include "replication_topology_comparison/view/figure.hpp"

#include <cmath>

namespace microsims::topology_scene {
namespace {

using namespace cast;

constexpr PanelPlan wide_figure{.gap = 14,
                                .margin = 14,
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
                                  .regions_scale = 0.85f,
                                  .neck = 0.26f,
                                  .title = Size::label,
                                  .foot = {4.15f, 4.4f}};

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
  Box area = board.bounds().inset_by(board.pick(10.f, 4.f));
  draw_scorecard(board, model, area);
  draw_trial_switch(board, model, area);
  cut_bottom(area, 0.45f * board.em());
  draw_panels(board, model, area);
}

}  // namespace microsims::topology_scene
