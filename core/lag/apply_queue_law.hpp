#pragma once
// How far behind a follower is on average, when it applies a leader's writes one at a time.
//
//   const ApplyLoad load{90, 100};             // commit rate and apply rate, in writes/s
//   lag_exceeds_probability(load, 0.2);        // 0.135
//   mean_lag(load);                            // 0.1 s
//   drain_time(load, 500);                     // 50 s to work off 500 writes
//
//   leader ---- lambda ----> [ | | | ] ---- mu ----> applied, visible to reads
//
// Commits come at random (a Poisson process) and take an exponential time to apply: an M/M/1 queue.
// A write's lag, from its commit to its visibility, is then exponential with rate mu - lambda. When
// lambda reaches mu there is no steady state: the lag grows without end.
//
// Source: L. Kleinrock, "Queueing Systems, Volume 1: Theory", Wiley, 1975, section 3.2 and the
// distribution of the time in the system in section 5.12.

namespace distributed {

/// Rates in writes per second.
struct ApplyLoad {
  double commit_rate = 0;  // lambda
  double apply_rate = 1;   // mu
};

/// Returns the load if 0 <= commit_rate and 0 < apply_rate, both finite; throws std::out_of_range
/// otherwise. The functions below validate their load in the same way.
const ApplyLoad& validate(const ApplyLoad& load);

/// The utilization lambda/mu: the fraction of time that the follower is busy. It is above 1 if
/// writes are committed faster than the follower can apply them.
double utilisation(const ApplyLoad& load);

/// The probability that a write becomes visible more than t = `seconds` after its commit:
/// e^(-(mu - lambda) t), or 1 if lambda >= mu or t <= 0. It is also the probability that a read
/// from this follower, t seconds after the commit, misses the write. Throws std::out_of_range if
/// `seconds` is NaN.
double lag_exceeds_probability(const ApplyLoad& load, double seconds);

/// Seconds from a commit to its visibility on average: 1/(mu - lambda); infinite if lambda >= mu.
double mean_lag(const ApplyLoad& load);

/// The lag in seconds that the given share of writes does not exceed: -ln(1 - share)/(mu - lambda);
/// infinite if lambda >= mu or share = 1. Throws std::out_of_range unless 0 <= share <= 1.
double lag_quantile(const ApplyLoad& load, double share);

/// The mean number of writes that are committed but not yet applied: lambda/(mu - lambda), by
/// Little's law; infinite if lambda >= mu.
double mean_backlog(const ApplyLoad& load);

/// Seconds to clear `backlog` writes while new ones keep arriving: backlog/(mu - lambda), which
/// treats both rates as steady flows (the fluid limit); infinite if lambda >= mu. Throws
/// std::out_of_range unless backlog >= 0.
double drain_time(const ApplyLoad& load, double backlog);

}  // namespace distributed
