#pragma once
// Analytic results for a leader and its read replicas under load, where an exact formula exists.
//
//   ReadReplicasOptions options;                       // a leader and three read replicas
//   options.service_rate = 4000;                       // requests a second per node
//   options.traffic = {8000};                          // 90 % of them reads
//   options.routing = Routing::random;                 // each read goes to a random replica
//   load_of(options, 1);                               // node 1: 2400 reads, 800 writes a second
//   mean_time_law(options);                            // 0.00116 s
//   time_quantile_law(options, 0.99);                  // 0.0056 s
//   stale_share_law(options);                          // 0.0008
//
// These cases have exact formulas:
//
//   random routing            each node is an M/M/1 queue that gets all writes and its share of the
//                             reads, since the leader's output is again a Poisson process (Burke)
//   one queue, reads only     M/M/c (erlang.hpp)
//   bursts, at the leader     GI/M/1 (burst_law.hpp), since a random subset of a burst's requests
//   or with reads only        is again a burst, at a lower rate
//
// There is no exact formula for round robin, for routing by queue length, for a log that is applied
// as one client among many, or for readers of different speeds. The formulas do not hold if there
// are retries or full queues.
//
// Source: P. J. Burke, "The Output of a Queuing System", Operations Research 4(6), 1956. For the
// other formulas, see erlang.hpp and burst_law.hpp.

#include <optional>

#include "read_replicas.hpp"

namespace distributed::queueing {

// All functions except readers_of() and request_capacity() throw as validate() does, but they
// accept any speed >= 0 and zero sessions. Only stale_share_law() needs keys.

/// The most reads per second that the n reading nodes can serve while applying w writes per second:
/// n (mu - w), where mu is `service_rate`. Replica 1's mu is scaled by `first_replica_speed`.
double read_capacity(const ReadReplicasOptions& options);

/// The most requests per second that a leader with `replicas` replicas can serve, for the mix of
/// reads and writes in `options`, if all nodes run at speed 1.
double request_capacity(const ReadReplicasOptions& options, std::uint32_t replicas);

/// How many nodes serve reads.
std::uint32_t readers_of(const ReadReplicasOptions& options);

/// The reads and writes that reach a node each second if reads are spread evenly. Node 0 is the
/// leader, and any other number stands for a replica.
struct NodeLoad {
  double reads = 0, writes = 0;
  double all() const { return reads + writes; }
};
NodeLoad load_of(const ReadReplicasOptions& options, std::uint32_t node);

/// A node's utilization under the load from load_of(); above 1 if the node can't keep up.
double utilisation_law(const ReadReplicasOptions& options, std::uint32_t node);

/// The mean response time in seconds; none if there is no exact formula or no steady state.
std::optional<double> mean_time_law(const ReadReplicasOptions& options);

/// The response time in seconds that the given share of requests does not exceed. None wherever
/// mean_time_law() is none, and for a share of 1. Throws std::out_of_range unless 0 <= share <= 1.
std::optional<double> time_quantile_law(const ReadReplicasOptions& options, double share);

/// Requests answered per second. If the nodes keep up, that is all of them. Under overload, it is
/// the writes plus as many reads as the reading nodes can serve, or `service_rate` if the leader
/// serves everything. None for an overload with no exact formula, for example if reads crowd out
/// writes at the leader, a full log holds writes back, or the traffic is bursty.
std::optional<double> throughput_law(const ReadReplicasOptions& options);

/// The fraction of reads that miss a committed write. At a replica it is 1 - e^(-w d / keys), for w
/// writes per second and replication delay d. None if there is no exact formula.
std::optional<double> stale_share_law(const ReadReplicasOptions& options);

}  // namespace distributed::queueing
