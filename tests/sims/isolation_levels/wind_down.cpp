#include "../wind_down.hpp"

#include "isolation_levels/model/model.hpp"

namespace isolation_levels_ending {

using SimModel = microsims::isolation_levels_sim::IsolationLevels;

bool has_waiting_request(const SimModel& sim) {
  return sim.count_transactions(distributed::transactions::Status::waiting) > 0;
}

const play::WindDownOf<SimModel> ending{
    "isolation-levels", {.has_waiting_request = has_waiting_request, .learner_moves = {"step-"}}};

}  // namespace isolation_levels_ending
