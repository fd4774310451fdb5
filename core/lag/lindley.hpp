#pragma once
// The exact waiting times in a queue with one server, from the times between arrivals and the
// service times.
//
//   lindley_waits({1.0, 0.5, 2.0}, {1.2, 0.3, 0.4});      // 0, 0.7, 0
//
// A write waits until its predecessor has been served. For write k, W_k is the wait, S_k the
// service time, and T_k the time since the previous arrival:
//
//   W_1 = 0,   W_{k+1} = max(0, W_k + S_k - T_{k+1})
//
// This holds for any arrival and service times, so it can check a simulation write by write.
//
// Source: D. V. Lindley, "The Theory of Queues with a Single Server", Mathematical Proceedings of
// the Cambridge Philosophical Society 48(2), 1952.

#include <cstddef>
#include <vector>

#include "../random/generator.hpp"
#include "apply_queue_law.hpp"

namespace distributed {

/// The wait of each arrival before its service. gaps[k] is the time since the previous arrival
/// (gaps[0] has no effect), services[k] the service time, all in the same unit. Throws
/// std::invalid_argument if there are not as many gaps as services, if a time other than gaps[0] is
/// negative or NaN, or if an infinite gap comes after an infinite service.
std::vector<double> lindley_waits(const std::vector<double>& gaps,
                                  const std::vector<double>& services);

/// The mean seconds from commit to visibility, simulated over `writes` writes. A follower applies
/// them one at a time and begins with an empty queue; commits are a Poisson process, and the work
/// is exponential. Throws std::out_of_range unless both rates are above 0 and finite,
/// std::invalid_argument if `writes` is 0.
double simulated_mean_lag(const ApplyLoad& load, std::size_t writes, Generator& rng);

}  // namespace distributed
