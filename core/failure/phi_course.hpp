#pragma once
// Phi over time: it falls at each heartbeat, and after the last one it only rises.
//
//   const PhiCourse course = watch(PhiNormal{}, {0.1, 1.2, 2.1}, 0.1, 20);
//   course.silence(8);                       // seconds from the last heartbeat until phi passes 8
//
//   phi |           /
//     8 |- - - - - /-
//       | /|/|/|/|/
//       +--|-|-|-|--|--- seconds
//                |<>| silence

#include <cstddef>
#include <vector>

#include "../text/error.hpp"

namespace distributed::failure {

struct PhiCourse {
  double every;             ///< the time between samples, in seconds
  double last_heartbeat;    ///< when the last heartbeat arrived, in seconds
  std::vector<double> phi;  ///< phi[i] is the sample at i * `every` seconds

  /// Seconds from the last heartbeat until phi passes the threshold, interpolated between two
  /// samples. If phi never passes it, the seconds until the last sample. Throws
  /// std::invalid_argument if the threshold is NaN or there is no sample.
  double silence(double threshold) const;
};

namespace phi_course_detail {
// Checks watch()'s arguments. It isn't inline, because a caller's -ffast-math would accept NaN.
std::size_t count_samples(const std::vector<double>& heartbeats, double every, double until);
}  // namespace phi_course_detail

/// Feeds `heartbeats` (arrival times in seconds, ascending) to a detector from
/// failure/phi_accrual.hpp, and samples its phi every `every` seconds up to `until`. Throws
/// std::invalid_argument if there are no heartbeats or they are out of order, if `every` is not
/// above 0, if `until` is negative, or if there would be more than 10^9 samples.
template <typename Detector>
PhiCourse watch(Detector detector, const std::vector<double>& heartbeats, double every,
                double until) {
  const std::size_t samples = phi_course_detail::count_samples(heartbeats, every, until);
  PhiCourse course{every, heartbeats.back(), {}};
  std::size_t next = 0;
  for (std::size_t i = 0; i < samples; ++i) {
    const double now = static_cast<double>(i) * every;
    while (next < heartbeats.size() && heartbeats[next] <= now) {
      detector.heartbeat(1000 * heartbeats[next++]);
    }
    course.phi.push_back(detector.phi(1000 * now));
  }
  return course;
}

}  // namespace distributed::failure
