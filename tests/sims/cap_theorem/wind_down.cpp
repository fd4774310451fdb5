#include "../wind_down.hpp"

#include <algorithm>

#include "cap_theorem/model/model.hpp"

namespace cap_theorem_ending {

using SimModel = microsims::CapTheorem;

bool has_waiting_request(const SimModel& sim) {
  const auto& requests = sim.sites().requests();
  return std::any_of(requests.begin(), requests.end(), [&](const auto& request) {
    return request.outcome == microsims::SiteRequest::waiting;
  });
}

// After "write-a-and-pause", time stands still until the next request.
const play::WindDownOf<SimModel> ending{
    "cap-theorem", {.has_waiting_request = has_waiting_request, .learner_moves = {"read-"}}};

}  // namespace cap_theorem_ending
