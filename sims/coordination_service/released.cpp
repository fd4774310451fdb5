// What only the links and embeds of earlier releases need.

#include "coordination_service/model/model.hpp"

namespace microsims {
namespace {

// Workers A and B each pause with the lock, and both leases expire.
void run_until_both_expire(LockService& service) {
  for (const NodeId worker : {0u, 1u}) {
    service.take_lock(worker);
    while (!service.worker(worker).believes()) service.advance_to(service.next_event());
    service.pause(worker);
  }
  while (service.moves()) service.advance_to(service.next_event());
}

}  // namespace

void CoordinationService::declare_released_buttons() {
  namespace texts = coordination_service_texts;
  controls_.button("new-run", texts::new_run, [this] { start_run(); }).shown(Shown::never);
  const auto try_again = [this] {
    is_fencing_ = true;
    start_run(run_until_both_expire);
  };
  controls_.button("try-again", texts::try_again, try_again).shown(Shown::never);
}

}  // namespace microsims
