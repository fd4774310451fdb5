#include "../wind_down.hpp"

#include <algorithm>

#include "split_brain_scenario/model/model.hpp"

namespace split_brain_scenario_ending {

using SimModel = microsims::split_brain::SplitBrainScenario;

bool has_waiting_request(const SimModel& sim) {
  const auto& writes = sim.cluster().writes();
  return std::any_of(writes.begin(), writes.end(),
                     [&](const auto& write) { return sim.cluster().pending(write); });
}

const play::WindDownOf<SimModel> ending{
    "split-brain-scenario",
    {.has_waiting_request = has_waiting_request, .learner_moves = {"start-timeout"}}};

}  // namespace split_brain_scenario_ending
