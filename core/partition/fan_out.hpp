#pragma once
// Fan-out: a query that asks many shards at once is as slow as the slowest of them.
//
//   slow_probability(0.01, 100);                  // 0.634: nearly two of three queries are slow
//   mean_slowest_exponential(10, 8);              // 27.2 ms for 8 shards that average 10 ms each
//   mean_slowest(latencies, 8);                   // the same for measured latencies
//   share_for_slowest(0.99, 100);                 // 0.9999
//
// The last line says that for 99% of the queries to finish in time, each of the 100 shards must
// answer 99.99% of its requests in time.
//
// The formulas assume that shards are slow independently of each other. If each is slow with
// probability p, all k are fast with probability (1 - p)^k.
//
// Sources: J. Dean and L. A. Barroso, "The Tail at Scale", CACM 56(2), 2013; A. Renyi, "On the
// theory of order statistics", 1953 (the mean of the largest of k exponentials is the harmonic
// number H_k times the mean of one).

#include <cstddef>
#include <span>

namespace distributed {

/// Probability that at least one of k shards is slow, if each is slow with probability p:
/// 1 - (1-p)^k. Throws std::out_of_range unless 0 <= p <= 1.
double slow_probability(double p, std::size_t shards);

/// The fraction of requests that each of k shards must answer in time, so that a fraction `share`
/// of the queries gets all k answers in time: share^(1/k). Throws std::out_of_range unless
/// 0 < share <= 1 and k >= 1.
double share_for_slowest(double share, std::size_t shards);

/// The mean latency of the slowest of k shards, if each shard's latency is exponential with mean
/// `mean`: mean * (1 + 1/2 + ... + 1/k), or 0 if k = 0. Throws std::out_of_range unless `mean` is
/// finite and at least 0.
double mean_slowest_exponential(double mean, std::size_t shards);

/// The mean latency of the slowest of k shards, if each shard's latency is drawn from the n sorted
/// samples x_i in `ascending`: the sum of x_i ((i/n)^k - ((i-1)/n)^k), or 0 if k = 0. Throws
/// std::invalid_argument if the samples are empty or unsorted, or if the mean is undefined.
double mean_slowest(std::span<const double> ascending, std::size_t shards);

}  // namespace distributed
