// Declares Paxos: its view, its controls, its experiment and its timeline moments.

#include "paxos/duels.hpp"
#include "paxos/view.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/draw/view.hpp"

namespace microsims {
namespace paxos_sim {
namespace {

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

constexpr Question questions[] = {
    {"duels", texts::ask_duels, "max-backoff,jitter", draw_with_model<draw_duels>, 220}};

constexpr Named moments[] = {{"chosen", texts::moment_chosen},
                             {"adopted", texts::moment_adopted},
                             {"conflict", texts::moment_conflict},
                             {"livelock", texts::moment_livelock}};

class PaxosView : public ViewOf<Paxos> {
  void draw(Canvas& canvas, const Box& area, const Paxos& model) override {
    draw_paxos_scene(canvas, area, model);
  }
};

std::array<Text, 3> things_to_try() {
  return {paxos_texts::try_1, paxos_texts::try_2, paxos_texts::try_3};
}

}  // namespace
}  // namespace paxos_sim

extern const Sim paxos;
const Sim paxos = sim_of<paxos_sim::Paxos, paxos_sim::PaxosView>({
    .id = "paxos",
    .title = paxos_texts::title,
    .texts = paxos_texts::all_texts,
    .step = 0.2,
    .first = "propose-a,propose-b,duel,adopt,reset,proposer-a,proposer-b,acceptor-1,acceptor-2,"
             "acceptor-3",
    .settings = {.apply_from_now_on = "backoff", .replay_moves = "adopt"},
    .unlisted = "half-accept,prepare-a,prepare-b",
    .questions = paxos_sim::questions,
    .tasks = paxos_story,
    .moments = paxos_sim::moments,
    .has_board = true,
    .things_to_try = paxos_sim::things_to_try,
});

}  // namespace microsims
