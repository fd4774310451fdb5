#pragma once
// A snapshot of two replicas' Merkle trees.

#include <optional>

#include "repair/replicated_rows.hpp"

namespace microsims {

struct TreeDiff {
  distributed::simulation::NodeId a, b;
  distributed::HashTree tree_a, tree_b;

  /// Picks the first pair of live replicas that differ, or else the first pair.
  static std::optional<TreeDiff> of(const distributed::ReplicatedRows& replicas);

  /// Whether the pair has compared this tree node yet. The root is 1.
  bool has_compared(const distributed::ReplicatedRows& replicas, std::uint32_t index) const;
  /// Two digits that stand for a hash of `a` or `b`. No two different hashes get the same ones.
  std::uint64_t short_hash(distributed::simulation::NodeId node, std::uint32_t index) const;
  bool differs(std::uint32_t index) const { return tree_a.hash(index) != tree_b.hash(index); }
};

}  // namespace microsims
