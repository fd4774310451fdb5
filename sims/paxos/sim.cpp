// Paxos: how do competing proposers agree on one value?

#include "paxos/experiments.hpp"
#include "paxos/narrator.hpp"
#include "paxos/story.hpp"
#include "paxos/view.hpp"

namespace microsims {
namespace paxos_sim {
namespace {

constexpr Question questions[] = {{.id = "duels",
                                   .words = texts::ask_duels,
                                   .answer = draw_with_model<draw_duels>,
                                   .chart_height = 220}};

constexpr Named moments[] = {{"chosen", texts::moment_chosen},
                             {"adopted", texts::moment_adopted},
                             {"conflict", texts::moment_conflict},
                             {"livelock", texts::moment_livelock}};

std::array<Text, 3> things_to_try() {
  return {texts::try_1, texts::try_2, texts::try_3};
}

}  // namespace
}  // namespace paxos_sim

extern const Sim paxos;
const Sim paxos = sim_of<paxos_sim::Paxos, paxos_sim::PaxosView>({
    .id = "paxos",
    .title = paxos_texts::title,
    .texts = paxos_texts::all_texts,
    .step = 0.2,
    .narrator = paxos_sim::narrator,
    .only_first = "propose-a,propose-b,duel,adopt,reset,proposer-a,proposer-b,acceptor-1,acceptor-"
                  "2,acceptor-3",
    .questions = paxos_sim::questions,
    .tasks = paxos_sim::story,
    .moments = paxos_sim::moments,
    .has_board = true,
    .things_to_try = paxos_sim::things_to_try,
});

}  // namespace microsims
