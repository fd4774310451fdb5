#pragma once
// How much read replicas can help: every replica applies all writes, so only the rest of its
// capacity is left for reads.
//
//   const ReadScaling load{1000, 0.9};              // 1000 requests/s per node, 90% reads
//   read_ceiling(3, 1000, 250);                     // 2250 reads a second, not 3000
//   request_ceiling(load, 3);                       // 2500 reads plus writes a second
//   speedup(load, 3);                               // 2.5 times the leader alone
//   speedup_limit(load);                            // 10: the limit for any number of replicas
//
//   reads  ---> replica 1   [ writes | reads ]      n (mu - w) reads a second
//          ---> replica 2   [ writes | reads ]      a write costs as much as a read
//   writes ---> leader      [ writes ]              at most mu writes a second
//
// The leader takes all writes, which limits this kind of replication: J. Gray et al., "The Dangers
// of Replication and a Solution", SIGMOD 1996, section 2.

#include <cstdint>

namespace distributed {

struct ReadScaling {
  double capacity = 1;        ///< mu: requests per second per node, including the leader
  double read_share = 1;      ///< the fraction of requests that are reads, 0 to 1
  bool leader_reads = false;  ///< whether the leader serves reads too
};

/// The most reads per second that n nodes of capacity mu can serve while each applies w writes per
/// second: n (mu - w), or 0 if the writes alone exceed the capacity. Throws std::out_of_range
/// unless `capacity` and `writes` are at least 0 and finite.
double read_ceiling(std::uint32_t nodes, double capacity, double writes);

/// The most requests per second that a leader with `replicas` replicas can serve, for the given mix
/// of reads and writes. The bottleneck is either the leader or the nodes that serve reads. Without
/// replicas, the leader serves the reads too. Throws std::out_of_range unless `capacity` is above 0
/// and finite, and `read_share` is 0 to 1.
double request_ceiling(const ReadScaling& load, std::uint32_t replicas);

/// request_ceiling() divided by the capacity of the leader alone. Throws as request_ceiling() does.
double speedup(const ReadScaling& load, std::uint32_t replicas);

/// The limit of speedup() with ever more replicas: 1/(1 - read_share), because the leader takes all
/// writes; infinite if there are no writes. Throws as request_ceiling() does.
double speedup_limit(const ReadScaling& load);

}  // namespace distributed
