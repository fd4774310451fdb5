#pragma once
// Response times when several identical servers share one queue: the M/M/c model.
//
//   const ServerPool pool{4, 1, 5};            // 4 requests/s; 5 servers that each serve 1/s
//   utilisation(pool);                         // 0.8
//   wait_probability(pool);                    // 0.5541 (Erlang C)
//   mean_time(pool);                           // 1.5541 s, waiting and service
//   time_quantile(pool, 0.99);                 // 6.1 s
//
//   ---- lambda ----> [ | | | ] ---> ( mu )    arrivals at random (a Poisson process), service
//                              \---> ( mu )    exponential with mean 1/mu, first come first served
//
// With one server this is M/M/1, whose response time is exponential (as in
// lag/apply_queue_law.hpp). Bursty arrivals wait longer (queueing/burst_law.hpp). When lambda
// reaches c mu, there is no steady state and the queue grows without bound.
//
// Source: L. Kleinrock, "Queueing Systems, Volume 1: Theory", Wiley, 1975, section 3.5. Erlang's
// formula is computed as a sum of ratios, so it stays fast and does not overflow with many servers.

#include <cstdint>

namespace distributed {

/// Rates in requests per second; any other unit of time works as well, if all times are in that
/// unit.
struct ServerPool {
  double arrival_rate = 0;    // lambda
  double service_rate = 1;    // mu, of one server
  std::uint32_t servers = 1;  // c
};

/// Returns the pool if arrival_rate >= 0, service_rate > 0, servers >= 1 and both rates are finite.
/// Otherwise throws std::out_of_range. The functions below throw it too, for an invalid pool or if
/// `seconds` is NaN.
const ServerPool& validate(const ServerPool& pool);

/// The fraction of time that each server is busy: lambda/(c mu). Above 1 if the servers can't keep
/// up.
double utilisation(const ServerPool& pool);

/// Erlang B: the probability that a request finds all servers busy in a system with no queue.
double loss_probability(const ServerPool& pool);

/// Probability that a request must wait: Erlang C; 1 if lambda >= c mu.
double wait_probability(const ServerPool& pool);

/// The mean time in the queue, in seconds: C/(c mu - lambda), where C is wait_probability().
/// Infinite if lambda >= c mu.
double mean_wait(const ServerPool& pool);

/// The mean response time in seconds: the mean wait plus the mean service time 1/mu.
double mean_time(const ServerPool& pool);

/// The mean number of requests waiting or in service: lambda times mean_time() (Little's law).
double mean_requests(const ServerPool& pool);

/// Probability that a request waits for more than `seconds`: C e^(-(c mu - lambda) t).
double wait_exceeds_probability(const ServerPool& pool, double seconds);

/// Probability that the response time (wait plus service) exceeds `seconds`; 1 if lambda >= c mu.
double time_exceeds_probability(const ServerPool& pool, double seconds);

/// The response time in seconds that the given share of requests does not exceed; infinite if
/// lambda >= c mu or share = 1. Throws std::out_of_range unless 0 <= share <= 1.
double time_quantile(const ServerPool& pool, double share);

}  // namespace distributed
