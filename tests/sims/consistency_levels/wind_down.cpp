#include "../wind_down.hpp"

#include <algorithm>

#include "consistency_levels/model/model.hpp"

namespace consistency_levels_ending {

using SimModel = microsims::ConsistencyLevels;

bool has_waiting_request(const SimModel& sim) {
  const auto& calls = sim.store().calls();
  return std::any_of(calls.begin(), calls.end(),
                     [&](const auto& call) { return !call.answered(); });
}

const play::WindDownOf<SimModel> ending{
    "consistency-levels",
    {.has_waiting_request = has_waiting_request, .learner_moves = {"deliver-"}}};

}  // namespace consistency_levels_ending
