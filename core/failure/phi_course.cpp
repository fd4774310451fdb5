#include "failure/phi_course.hpp"

#include <cmath>

namespace distributed::failure {

std::size_t phi_course_detail::count_samples(const std::vector<double>& heartbeats, double every,
                                             double until) {
  if (heartbeats.empty() || !(every > 0) || !(until >= 0 && until / every < 1e9)) {
    throw_invalid_argument("phi: ", heartbeats.size(), " heartbeats, looked at every ", every,
                           " s for ", until, " s; there must be a heartbeat, and 1 to 10^9 looks");
  }
  double last = heartbeats.front();
  for (const double heartbeat : heartbeats) {
    if (!(heartbeat >= last)) throw_invalid_argument("phi: heartbeats must come in order");
    last = heartbeat;
  }
  return static_cast<std::size_t>(until / every + 1.5);
}

double PhiCourse::silence(double threshold) const {
  if (phi.empty() || std::isnan(threshold))
    throw_invalid_argument("phi: needs a sample and a threshold");
  for (std::size_t i = 1; i < phi.size(); ++i) {
    const double now = static_cast<double>(i) * every;
    if (now <= last_heartbeat || phi[i] <= threshold) continue;
    const double before = now - every > last_heartbeat ? phi[i - 1] : 0;
    const double share = before < threshold ? (threshold - before) / (phi[i] - before) : 0;
    return now - every * (1 - share) - last_heartbeat;
  }
  return static_cast<double>(phi.size() - 1) * every - last_heartbeat;
}

}  // namespace distributed::failure
