#pragma once
// Directory (lookup) partitioning: a table places individual keys, and a fallback rule places all
// others.
//
//   Directory cluster{LogicalShards{1024, {{.id = 1, .name = "a"}, {.id = 2, .name = "b"}}}};
//   cluster.move("celebrity", 2);            // moves only this key, to node 2
//   cluster.owner("celebrity");              // 2
//   cluster.forget("celebrity");             // the fallback rule places it again
//
// The rule can be any partitioner. When a node leaves, its directory entries are removed, so the
// rule places those keys again.

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "logical_shards.hpp"
#include "partitioner.hpp"

namespace distributed {

template <Partitioner Rule = LogicalShards>
class Directory {
 public:
  using Entries = std::map<std::string, NodeId, std::less<>>;

  explicit Directory(Rule rule = Rule{}) : rule_(std::move(rule)) {}

  /// join(), leave() and reweight() throw the same exceptions as in `Rule`.
  void join(Node node) { rule_.join(std::move(node)); }
  void leave(NodeId id) {
    rule_.leave(id);
    std::erase_if(entries_, [id](const auto& entry) { return entry.second == id; });
  }
  void reweight(NodeId id, double weight) { rule_.reweight(id, weight); }

  /// Throws std::out_of_range if there is no node.
  NodeId owner(std::string_view key) const {
    const auto entry = entries_.find(key);
    return entry != entries_.end() ? entry->second : rule_.owner(key);
  }

  /// Moves one key. Throws std::out_of_range if there is no such node.
  void move(std::string_view key, NodeId to) {
    nodes().at(to);
    entries_.insert_or_assign(std::string(key), to);
  }

  /// Removes the key's directory entry, if any, so that the rule places it again.
  void forget(std::string_view key) {
    const auto entry = entries_.find(key);
    if (entry != entries_.end()) entries_.erase(entry);
  }

  const Nodes& nodes() const { return rule_.nodes(); }
  const Entries& entries() const { return entries_; }
  const Rule& rule() const { return rule_; }

  /// Mutable access, for moving whole shards. Nodes must still join and leave via the directory.
  Rule& rule() { return rule_; }

 private:
  Rule rule_;
  Entries entries_;
};

}  // namespace distributed
