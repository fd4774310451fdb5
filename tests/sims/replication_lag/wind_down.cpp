#include "../wind_down.hpp"

#include <algorithm>

#include "replication_lag/model/model.hpp"

namespace replication_lag_ending {

using SimModel = microsims::ReplicationLag;

bool has_waiting_request(const SimModel& sim) {
  if (sim.page().status == SimModel::OnPhone::loading) return true;
  for (const auto& read : sim.set().cluster().reads()) {
    if (sim.is_pending(read)) return true;
  }
  const auto& writes = sim.set().cluster().writes();
  return std::any_of(writes.begin(), writes.end(), [&](const auto& write) {
    return !write.confirmed && !write.lost && !sim.never_reached_leader(write) &&
           !sim.survived_failover(write);
  });
}

const play::WindDownOf<SimModel> ending{
    "replication-lag", {.has_waiting_request = has_waiting_request, .learner_moves = {"deliver-"}}};

}  // namespace replication_lag_ending
