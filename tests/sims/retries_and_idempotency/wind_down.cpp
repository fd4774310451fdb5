#include "../wind_down.hpp"

#include <algorithm>

#include "retries_and_idempotency/model/model.hpp"

namespace retries_and_idempotency_ending {

using SimModel = microsims::retries_sim::Retries;

bool has_waiting_request(const SimModel& sim) {
  const auto& orders = sim.checkout().orders();
  return std::any_of(orders.begin(), orders.end(), [&](const auto& order) {
    return order.status == microsims::retries_sim::Status::waiting;
  });
}

const play::WindDownOf<SimModel> ending{
    "retries-and-idempotency",
    {.has_waiting_request = has_waiting_request, .learner_moves = {"deliver"}}};

}  // namespace retries_and_idempotency_ending
