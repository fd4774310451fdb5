#pragma once
// Simulates a client that writes to the leader and reads from replicas while other clients write.
// Measures how often it reads stale data with each remedy (remedies.hpp), and what the remedy
// costs.
//
//   const SessionLoad load{.apply = {80, 100}, .ways = {0.02, 0.04}, .read_after = 0.05};
//   const SessionTrial none = try_session(load, Remedy::none, 1000, rng);
//   none.missed;                        // share of first reads that missed the client's write
//   missed_by_law(load);                // 0.684: the expected value of none.missed
//
//   others   w ww  w  www w ...                  at random, at the rate apply.commit_rate
//   client   W |--| R   R   R ...   W |--| R     reads_each reads after each of its writes, the
//          read_after  read_every                first one read_after after the commit
//
// A write travels to the replica, waits there for its turn, and takes an exponential time to apply:
// each replica is an M/M/1 apply queue behind a network link. Reads go to a random replica unless
// the remedy says otherwise. The client's messages take no time, so it waits only for a replica to
// catch up.

#include <vector>

#include "remedies.hpp"

namespace distributed::replication {

/// The workload of a trial. All times are in seconds.
struct SessionLoad {
  ApplyLoad apply{80, 100};
  std::vector<double> ways{0.02, 0.04, 0.06};  ///< one-way latency to each replica
  double read_after = 0.05;                    ///< from the commit of a write to its first read
  double read_every = 0.1;                     ///< from one read to the next
  int reads_each = 10;
  double window = 0.3;  ///< for Remedy::leader_after_write
};

struct SessionTrial {
  double missed = 0;     ///< share of first reads that missed the client's write
  double backwards = 0;  ///< share of all reads that saw older data than an earlier one
  double at_leader = 0;  ///< share of all reads that the leader served
  double mean_wait = 0;  ///< mean seconds that a first read waited for the replica to catch up
};

/// Simulates `writes` writes of the client, each with its reads. Throws std::out_of_range if the
/// apply queue has no steady state, a time is negative or NaN, the trial lasts over 10^12 s, or
/// others write more than a million times a second or 100 million times in all;
/// std::invalid_argument if there is no replica, write or read.
SessionTrial try_session(const SessionLoad& load, Remedy remedy, int writes, Generator& rng);

/// The expected values of `missed` with Remedy::none, and of `mean_wait` with
/// Remedy::wait_for_position. They throw as try_session() does.
double missed_by_law(const SessionLoad& load);
double mean_wait_by_law(const SessionLoad& load);

}  // namespace distributed::replication
