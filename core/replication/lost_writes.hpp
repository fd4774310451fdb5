#pragma once
// How many acknowledged writes a failover loses when replication is asynchronous.
//
//   expected_lost_writes(200, 0.05);             // 10: 200 writes a second, 50 ms behind
//   none_lost_probability(200, 0.05);            // 0.000045
//   losses_of_failovers(cluster, 200, seconds(1), 1000, rng);      // simulates 1000 failovers
//
//   leader   1 2 3 4 5 6 | crash                 The replica takes over. Writes 5 and 6 were still
//   replica  1 2 3 4     |                       in flight at the crash, so they are lost.
//
// Writes come at random (a Poisson process). So the expected number of writes during the lag is
// rate times lag, and there are none with probability e^(-rate lag). The lag is that of the
// promoted replica, which is the one that lags least.

#include <cstddef>
#include <vector>

#include "../random/generator.hpp"
#include "single_leader.hpp"

namespace distributed::replication {

/// The expected number of lost writes: rate times lag. Throws std::out_of_range unless both are at
/// least 0 and finite.
double expected_lost_writes(double writes_per_second, double lag_seconds);

/// The probability that a failover loses nothing. Throws as expected_lost_writes() does.
double none_lost_probability(double writes_per_second, double lag_seconds);

/// The Poisson probability that a failover loses exactly `writes` writes. Throws as
/// expected_lost_writes() does.
double lost_probability(double writes_per_second, double lag_seconds, std::size_t writes);

/// Simulates `failovers` failovers and returns how many of them lost 0, 1, 2, ... acknowledged
/// writes. Each starts from a copy of `fresh` and takes random writes for the duration `writing`.
/// Then the leader crashes, and the replica with the least lag takes over. Throws std::out_of_range
/// unless the rate is above 0 and at most a million, and `writing` is 0 to end_of_time.
std::vector<std::size_t> losses_of_failovers(const SingleLeader& fresh, double writes_per_second,
                                             Time writing, std::size_t failovers, Generator& rng);

}  // namespace distributed::replication
