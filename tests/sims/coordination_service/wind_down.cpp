#include "../wind_down.hpp"

#include "coordination_service/model/model.hpp"

namespace coordination_service_ending {

using SimModel = microsims::CoordinationService;

bool has_waiting_request(const SimModel& sim) {
  for (microsims::NodeId worker = 0; worker < SimModel::workers; ++worker) {
    if (sim.service().worker(worker).wants) return true;
  }
  return sim.is_writing();
}

const play::WindDownOf<SimModel> ending{
    "coordination-service",
    {.has_waiting_request = has_waiting_request, .learner_moves = {"write-"}}};

}  // namespace coordination_service_ending
