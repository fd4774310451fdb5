#include "../wind_down.hpp"

#include "quorum_calculator/model/model.hpp"

namespace quorum_calculator_ending {

using SimModel = microsims::quorum_sim::QuorumCalculator;

bool has_waiting_request(const SimModel& sim) {
  return sim.outcome().is_busy;
}

const play::WindDownOf<SimModel> ending{
    "quorum-calculator",
    {.has_waiting_request = has_waiting_request, .learner_moves = {"deliver-"}}};

}  // namespace quorum_calculator_ending
