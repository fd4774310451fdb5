#include "../wind_down.hpp"

#include "replica_repair/model/model.hpp"

namespace replica_repair_ending {

using SimModel = microsims::ReplicaRepair;

bool has_waiting_request(const SimModel& sim) {
  return !sim.replicas().settled() || !sim.replicas().hints().empty();
}

const play::WindDownOf<SimModel> ending{"replica-repair",
                                        {.has_waiting_request = has_waiting_request}};

}  // namespace replica_repair_ending
