#pragma once
// The shards that a query must ask. The answer depends only on the partitioning rule, not on which
// rows happen to match.
//
//   shards_asked(cluster, {Query::one_key, "alice"});              // 1
//   shards_asked(cluster, {Query::key_range, "a", "c"});           // all, unless sharded by range
//   shards_asked(cluster, {Query::other_column});                  // all (scatter and gather)
//   shards_asked(cluster, {Query::join_on_key});                   // all, and each joins locally
//   expected_shards(8, 10);                                        // 5.9: for 10 keys on 8 shards
//
// The keys here are values of the shard key, the column by which rows are placed. A query for
// another column must ask all shards.
//
// If two tables are co-partitioned on their join column, matching rows are on the same shard.
// Otherwise rows must be shuffled between shards: rehashing one table across n shards moves all but
// 1/n of its rows.
//
// Sources: M. Kleppmann, "Designing Data-Intensive Applications", O'Reilly, 2017, chapters 6 and
// 10; expected_shards: the occupancy problem, W. Feller, "An Introduction to Probability Theory",
// volume 1, IV.2.

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "partitioner.hpp"

namespace distributed {

struct Query {
  enum Kind : std::uint8_t {
    one_key,       ///< the row with shard key `low`, or all rows that have it
    key_range,     ///< rows with shard keys in [low, high)
    other_column,  ///< rows by a column that is not the shard key
    join_on_key,   ///< two co-partitioned tables, joined on the shard key
    join,          ///< two tables, joined on another column
  };
  Kind kind = one_key;
  std::string_view low{}, high{};
};

/// The nodes that a query must ask, each once. Throws std::out_of_range if there are no nodes and
/// the query needs to look up a key's owner.
template <Partitioner P>
std::vector<NodeId> shards_asked(const P& cluster, const Query& query) {
  if (query.kind == Query::one_key) return {cluster.owner(query.low)};
  if (query.kind == Query::key_range) {
    if (query.low >= query.high) return {};
    if constexpr (requires { cluster.owners_between(query.low, query.high); }) {
      return cluster.owners_between(query.low, query.high);
    }
  }
  std::vector<NodeId> all;
  for (const Node& node : cluster.nodes()) all.push_back(node.id);
  return all;
}

/// How many different shards hold m keys, on average, if each key is on any of n shards with equal
/// probability: n (1 - (1 - 1/n)^m). Throws std::invalid_argument if shards = 0.
double expected_shards(std::size_t shards, std::size_t keys);

/// The share of a table's rows that must travel to another shard when the table is rehashed for a
/// join: (n - 1)/n. Throws std::invalid_argument if shards = 0.
double rows_travelling(std::size_t shards);

}  // namespace distributed
