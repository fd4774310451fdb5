#pragma once
// The load on the busiest shard when some keys are requested more often than others.
//
//   const Zipf names(100000, 1.0);
//   zipf_shares(names, shard_of_rank, 8);         // each of 8 shards' share of the requests
//   hot_shard_share(0.2, 8);                      // 0.3 on the hot shard, if one key gets 20%
//   hot_shard_share(0.2, 8, 4);                   // 0.15: if that key is spread over 4 shards
//
// The hottest key limits any placement that keeps keys whole. If one key gets a fifth of the
// requests, its shard gets at least a fifth, even though an even share of 8 shards is 1/8.
//
// Spreading one key (a random suffix, "salting") is described in M. Kleppmann, "Designing
// Data-Intensive Applications", O'Reilly, 2017, chapter 6, "Skewed workloads and relieving hot
// spots"; a read must then ask all the parts.

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "../random/zipf.hpp"

namespace distributed {

/// The share of the requests that goes to each shard, as a sum of Zipf probabilities.
/// shard_of_rank[k - 1] is the shard of the k-th most frequent key. Throws std::invalid_argument
/// unless every key has a shard below `shards`.
std::vector<double> zipf_shares(const Zipf& keys, std::span<const std::uint32_t> shard_of_rank,
                                std::size_t shards);

/// The busiest shard's share of the requests: hot/parts + (1 - hot)/shards. One key gets the share
/// `hot` of all requests, spread evenly over `parts` different shards. The other requests are
/// spread evenly over all shards. Throws std::out_of_range unless 0 <= hot <= 1 and
/// 1 <= parts <= shards.
double hot_shard_share(double hot, std::size_t shards, std::size_t parts = 1);

}  // namespace distributed
