#pragma once
// Sharding experiments. Members named `law` hold the expected value, where there is a formula.
//
//   movement(Users{seed, 10'000, 1}, {Strategy::hash}, 4);   // moved 0.8, law 0.8
//   fullest(users, {Strategy::range}, 4);                    // the largest share on any shard
//   slow_queries(0.01, 100, 5000, rng);                      // near slow_probability(0.01, 100)

#include <array>

#include "placement.hpp"

namespace distributed {

// movement(), compare_methods(), fullest() and compare_keys() throw std::invalid_argument if there
// are no users. slow_queries() throws it if there are no queries.

/// The share of the rows that moves if one more shard joins.
struct Movement {
  double moved = 0;
  std::optional<double> law{};
};
Movement movement(const Users& users, const Scheme& scheme, NodeId shards);

/// compare_methods() runs movement() for every method of placing rows, with the shard key `key`.
struct Method {
  const char* name;  ///< short enough for an axis label
  Scheme scheme;
  Movement movement{};
};
std::array<Method, 7> compare_methods(const Users& users, Column key, NodeId shards);

/// Adds a shard to the placement, or removes the last one. Returns the expected number of rows
/// moved, and the minimum that any method must move to balance the shards.
struct ShardChange {
  std::optional<double> law{};
  std::size_t least = 0;
};
ShardChange change_shards(Placement& placement, const Users& users, bool joins);

/// How many of the next `rows` users each shard will get, indexed by shard number.
std::vector<std::size_t> newcomers(const Users& users, const Placement& placement,
                                   std::uint32_t rows);

/// `rows` is the largest share of the current rows on any one shard, and `next` is the largest
/// share of the next 100 rows. If rows are placed by name, `law` is the largest expected share: the
/// sum of the frequencies of a shard's names (hot_keys.hpp).
struct Fullest {
  double rows = 0, next = 0;
  std::optional<double> law{};
};
Fullest fullest(const Users& users, const Scheme& scheme, NodeId shards);
/// Runs fullest() with each column as the shard key. The results are in the order of Column.
std::array<Fullest, 4> compare_keys(const Users& users, Scheme scheme, NodeId shards);

/// The share of `queries` simulated queries that meet at least one slow shard, if each of the
/// `shards` that they ask is slow with probability p (fan_out.hpp).
double slow_queries(double p, int shards, int queries, Generator& rng);

}  // namespace distributed
