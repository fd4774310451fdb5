#pragma once
// Randomized tests of Raft: a cluster, a network and a fault schedule, all from one generator.
//
//   Generator rng{1};
//   for (int i = 0; i < 1'000'000; ++i) {
//     const ScheduleResult result = run_random_schedule(rng);
//     // result.broken: none; all five safety properties held after each of result.events steps
//   }
//
// Every schedule has 2 to 7 nodes with divergent logs, and latencies of up to an election timeout.
// Crashes, restarts, partitions, one-way link failures, client writes, and duplicated or delayed
// messages occur at random times, which makes elections overlap. On average, half of the schedules
// lose messages at random, and half use pre-vote.

#include <cstdint>

#include "raft.hpp"

namespace distributed::election {

struct ScheduleResult {
  std::optional<RaftPromises::Breach> broken;
  std::uint32_t nodes = 0;      ///< size of the cluster
  std::uint32_t elections = 0;  ///< elections begun
  std::uint32_t leaders = 0;    ///< elections won
  std::uint32_t committed = 0;  ///< entries committed
  std::uint32_t mishaps = 0;    ///< crashes, restarts, network changes and message faults
  std::uint64_t events = 0;     ///< messages and timers handled
};

/// Runs one random schedule for one simulated second. With a rule left out, some schedules violate
/// a safety property, which shows that the check can fail.
ScheduleResult run_random_schedule(Generator& rng, RaftRule left_out = RaftRule::none);

}  // namespace distributed::election
