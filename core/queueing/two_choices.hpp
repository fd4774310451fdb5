#pragma once
// The power of two choices: each request looks at d servers, picked at random, and joins the
// shortest queue.
//
//   mean_time_of_choices(0.9, 1);              // 10 service times
//   mean_time_of_choices(0.9, 2);              // 2.6141
//   queue_at_least_probability(0.9, 2, 5);     // 0.038 of queues hold 5 or more (0.59 if d = 1)
//
// The supermarket model: very many equal servers, Poisson arrivals of lambda per server, service
// exponential with mean 1. The share of queues with at least i requests is
// lambda^((d^i - 1)/(d - 1)): doubly exponential decay for d = 2, but only lambda^i for d = 1.
//
// Source: M. Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing", IEEE TPDS
// 12(10), 2001.

#include <cstdint>

namespace distributed {

/// The mean response time, in units of the mean service time: the sum over i >= 1 of lambda^((d^i -
/// d)/(d - 1)). It is 1/(1 - lambda) for d = 1, and infinite if lambda >= 1. Throws
/// std::out_of_range unless lambda >= 0 and d >= 1.
double mean_time_of_choices(double lambda, std::uint32_t choices);

/// The fraction of servers that hold at least `requests` requests, including the one in service; 1
/// if lambda >= 1. Throws as above.
double queue_at_least_probability(double lambda, std::uint32_t choices, std::uint32_t requests);

}  // namespace distributed
