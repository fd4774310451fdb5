#pragma once
// List partitioning: each value of a column is assigned to a node. It suits columns with few
// values, such as the country.
//
//   ListPartitioner cluster{{"at", "de", "fr"}, {{.id = 1, .name = "vie"}, {.id = 2, .name = "par"}}};
//   cluster.assign("fr", 2);
//   cluster.owner("fr");                // 2: a query for one country goes to one node
//   cluster.owner("jp");                // the node that holds all unlisted values
//
// All rows with the same value are on one node. An extra node therefore helps only if there is a
// value to give it, and a frequent value cannot be split (low cardinality). Values move between
// nodes as shards do (shard_map.hpp). Each node gets a number of values proportional to its weight,
// regardless of their row counts. All unlisted values together count as one.

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "shard_map.hpp"

namespace distributed {

class ListPartitioner {
 public:
  /// Throws std::invalid_argument for a duplicate value, or if Nodes::add() rejects one of the
  /// nodes.
  explicit ListPartitioner(std::vector<std::string> values = {}, std::vector<Node> nodes = {});

  /// These three throw the same exceptions as Nodes.
  void join(Node node) { lists_.join(std::move(node)); }
  void leave(NodeId id) { lists_.leave(id); }
  void reweight(NodeId id, double weight) { lists_.reweight(id, weight); }

  /// The node of a value; for a value that is not listed, the node of all other values. Throws
  /// std::out_of_range if there is no node.
  NodeId owner(std::string_view value) const { return lists_.owner(place_of(value)); }

  /// Assigns a value to a node. Passing an unlisted value moves all unlisted values. Throws
  /// std::out_of_range if there is no such node.
  void assign(std::string_view value, NodeId to) { lists_.move(place_of(value), to); }

  const Nodes& nodes() const { return lists_.nodes(); }

  /// The listed values, in ascending order.
  const std::vector<std::string>& values() const { return values_; }

 private:
  // The value's index in lists_. Unlisted values share the last index.
  std::size_t place_of(std::string_view value) const;

  std::vector<std::string> values_;
  ShardMap lists_;
};

}  // namespace distributed
