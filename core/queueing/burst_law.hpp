#pragma once
// Response times under bursty arrivals: an on/off source in front of one server.
//
//   const Bursts bursts{80, 1, 4};             // on average: 80 a second, 1 s on, 4 s off
//   mean_time_of_bursts(bursts, 100);          // 12 s; without bursts it would be 0.05 s
//
//   on   ||| || |||| |             || ||| |    Poisson arrivals while the source is on; on and off
//   off               _____________            last for exponential times
//
// The times between arrivals are independent, so this is a GI/M/1 queue: an arrival finds k
// requests with probability (1 - s) s^k, where s is the root of s = A(mu - mu s) below 1 and A the
// Laplace transform of the time between arrivals. The response time is exponential with
// rate mu (1 - s), where mu is the service rate.
//
// Sources: A. Kuczura, "The Interrupted Poisson Process as an Overflow Process", Bell System
// Technical Journal 52(3), 1973, for A; L. Kleinrock, "Queueing Systems, Volume 1", 1975, section
// 6.4, for GI/M/1.

namespace distributed {

struct Bursts {
  double mean_rate = 0;    ///< arrivals per second, averaged over bursts and pauses
  double seconds_on = 1;   ///< how long a burst lasts on average, above 0
  double seconds_off = 0;  ///< the mean pause between bursts; 0 means plain Poisson arrivals

  bool operator==(const Bursts&) const = default;
};

/// Arrivals per second within a burst: mean_rate (on + off)/on. Throws std::out_of_range unless
/// mean_rate and seconds_off are at least 0 and seconds_on above 0, all finite; so do all functions
/// below.
double rate_in_burst(const Bursts& bursts);

/// Probability that an arrival finds the server busy; 1 if mean_rate >= service_rate. Throws
/// std::out_of_range unless service_rate > 0 and finite.
double busy_at_arrival(const Bursts& bursts, double service_rate);

/// The mean response time (wait plus service) in seconds; infinite if mean_rate >= service_rate.
double mean_time_of_bursts(const Bursts& bursts, double service_rate);

/// The response time in seconds that the given share of requests does not exceed. Throws
/// std::out_of_range unless 0 <= share <= 1.
double time_quantile_of_bursts(const Bursts& bursts, double service_rate, double share);

}  // namespace distributed
