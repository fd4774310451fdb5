#include "coordination_service/model/findings.hpp"

#include "coordination/session_timeout.hpp"

namespace microsims {

namespace texts = coordination_service_texts;

using distributed::coordination::SessionTimeout, distributed::coordination::Watch;

double share_of_leases_lost(double lease) {
  constexpr double mean_pause = 2;
  return SessionTimeout{lease, 1}.ended_for_nothing(mean_pause);
}

double wait_after_crash(double lease) {
  return SessionTimeout{lease, 1}.without_owner();
}

double notifications_for(std::uint32_t workers, Watch watch) {
  distributed::Generator rng{1};
  return static_cast<double>(hand_over(workers, watch, rng).notifications);
}

std::string lease_finding(double lease) {
  return fill(texts::timeout_said, {{"timeout", lease},
                                    {"share", percent_text(share_of_leases_lost(lease))},
                                    {"idle", seconds_text(wait_after_crash(lease))}});
}

std::string herd_finding() {
  return fill(texts::herd_said, {{"all", notifications_for(10, Watch::lock)},
                                 {"next", notifications_for(10, Watch::previous)}});
}

}  // namespace microsims
