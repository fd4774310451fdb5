#include "paxos/experiments.hpp"

#include "paxos/model/duels.hpp"
#include "paxos/narrator.hpp"
#include "stage/diagrams/charts.hpp"

namespace microsims::paxos_sim {

void draw_duels(Canvas& canvas, const Box& box, const Paxos& model) {
  const auto curve_for = [&](int max_backoff) {
    return points_of(duels_decided(max_backoff, model.jitter()), 100, 0, duel_step_ms);
  };
  canvas.answer().lines = {duel_finding(model), texts::duels_note};
  draw_line_chart(
      canvas, box,
      {.series = {{texts::with_backoff, curve_for(model.max_backoff()), canvas.theme().green},
                  {texts::without_backoff, curve_for(0), canvas.theme().red}},
       .x_max = duel_steps * duel_step_ms,
       .y_max = 100,
       .x_name = texts::duels_x,
       .y_name = texts::duels_y});
}

}  // namespace microsims::paxos_sim
