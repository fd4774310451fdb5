#pragma once
// What nodes and keys are called: the author's names, such as "cache-1" and "user:1001", or else our letters
// and numbers. A ring can outgrow the author's list, so their numbering goes on: cache-4, cache-5.

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "consistent_hash_ring/model/outcome.hpp"

namespace microsims::ring_sim {

/// The value of `node-names` or `key-names` that stands for no list.
constexpr std::string_view no_names = "none";

/// Why a comma-separated list can't be used, or empty if it can.
std::string problem_with_names(std::string_view list, std::size_t fewest, std::size_t most);

class Names {
 public:
  /// Each takes a list without a problem, or `no_names`, and returns how many names it has.
  std::size_t set_nodes(std::string_view list);
  std::size_t set_keys(std::string_view list);
  std::string_view node_list() const { return node_list_; }
  std::string_view key_list() const { return key_list_; }
  bool has_own_nodes() const { return !nodes_.empty(); }
  bool has_own_keys() const { return keys_ != nullptr; }

  std::string node(NodeId node) const;
  /// One or two characters that stand for the node where its name doesn't fit, as on its token.
  std::string mark(NodeId node) const;
  std::string key(std::size_t index) const;
  /// Three characters of a long name, for a ring that is too small for all of it.
  std::string short_key(std::size_t index) const;
  /// A name for each of the sample's keys. Requires has_own_keys().
  std::span<const std::string> own_keys() const { return *keys_; }

 private:
  std::string node_list_{no_names};
  std::string key_list_{no_names};
  std::vector<std::string> nodes_;  // from node 1 on
  std::vector<std::string> marks_;  // of the first eight; empty if they aren't all different
  std::shared_ptr<const std::vector<std::string>> keys_;  // copies of a model share them
  bool keys_differ_at_start_ = false;
};

}  // namespace microsims::ring_sim
