#include "../wind_down.hpp"

#include "paxos/model/model.hpp"

namespace paxos_ending {

using SimModel = microsims::paxos_sim::Paxos;

bool has_waiting_request(const SimModel& sim) {
  return sim.is_trying(microsims::paxos_sim::proposer_a) ||
         sim.is_trying(microsims::paxos_sim::proposer_b);
}

bool goes_on(const SimModel& sim) {
  return sim.is_livelocked();
}

const play::WindDownOf<SimModel> ending{"paxos",
                                        {.has_waiting_request = has_waiting_request,
                                         .learner_moves = {"deliver-a", "deliver-b", "prepare-"},
                                         .goes_on = goes_on}};

}  // namespace paxos_ending
