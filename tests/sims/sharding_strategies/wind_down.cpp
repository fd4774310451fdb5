#include "../wind_down.hpp"

#include "sharding_strategies/model/model.hpp"

namespace sharding_strategies_ending {

using SimModel = microsims::ShardingStrategies;

bool has_waiting_request(const SimModel& sim) {
  return sim.query_in_flight();
}

const play::WindDownOf<SimModel> ending{"sharding-strategies",
                                        {.has_waiting_request = has_waiting_request}};

}  // namespace sharding_strategies_ending
