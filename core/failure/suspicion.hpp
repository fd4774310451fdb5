#pragma once
// How one node comes to suspect another: heartbeats arrive about every second, then stop, and phi
// rises until it crosses a threshold.
//
//   const Suspicion suspicion{rng};
//   suspicion.normal.silence(8);          // seconds until phi passes 8, with Akka's normal model
//   suspicion.exponential.silence(8);     // the same with Cassandra's exponential model
//
//   phi  |            /   normal: crosses after about two seconds
//        |- - - - - -/- -__--   exponential: crosses much later
//        | /|/|/|/|_/_--
//        +-|-|-|-|-------- seconds
//          heartbeats, then silence

#include <vector>

#include "../random/generator.hpp"
#include "phi_course.hpp"

namespace distributed::failure {

struct Suspicion {
  static constexpr double last_sample = 48;  ///< when phi is last sampled, in seconds

  /// Simulates 16 heartbeats sent one second apart, each with a small random network delay.
  explicit Suspicion(Generator rng);

  std::vector<double> heartbeats;  ///< the arrival times, in seconds
  /// The mean and standard deviation of the intervals between heartbeats, in seconds.
  double mean, deviation;
  double counted_mean;  ///< the mean as Cassandra computes it, with an initial 2 s interval

  PhiCourse normal, exponential;  ///< phi under each assumed distribution of intervals
};

}  // namespace distributed::failure
