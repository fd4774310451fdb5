#pragma once
// Common claims about scaling databases. Each function returns the threshold at which its claim
// holds, computed from the same costs as the analytic model in shop.hpp.
//
//   const double writes = most_writes(5, 3, {.index = true}, demand);
//   if (demand.write_share <= writes) ...     // then five replicas triple the throughput

#include <cstdint>

#include "shop.hpp"

namespace distributed::growth {

/// "Replicas make a database three to five times as fast": true up to this fraction of writes,
/// since every replica applies every write. Uses the machines of `setup`, in one shard, with no
/// cache or quorums. Throws std::out_of_range unless `times` is above 1 and at most 1 + replicas.
double most_writes(std::uint32_t replicas, double times, const Setup& setup, const Demand& demand,
                   const Costs& costs = {});

/// "One server can take ten thousand writes a second": true for `writes` writes per second if a
/// write takes at most the returned number of microseconds on one core. Compare it with the cost of
/// a write from costs_of(), for a small connection pool. Throws std::out_of_range unless writes >
/// 0.
double longest_write(double writes, std::uint32_t cores, const Costs& costs = {});

/// "Two connections for each core and one for each disk are enough": by Little's law, true if the
/// time that a request waits for disks or its client, divided by its CPU time, is at most the
/// returned ratio. Throws std::out_of_range unless cores >= 1.
double longest_wait(std::uint32_t cores, std::uint32_t disks);

/// "A bigger machine costs more than it gives": true above this many cores, where doubling the
/// cores (and the price) multiplies throughput by less than `times`. Infinite if scaling is linear.
/// Throws std::out_of_range unless `times` is above 1 and at most 2.
double size_worth_doubling(double times, const Scalability& law);

}  // namespace distributed::growth
