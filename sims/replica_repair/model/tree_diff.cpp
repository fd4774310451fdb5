#include "replica_repair/model/tree_diff.hpp"

#include <algorithm>

namespace microsims {
namespace {

using distributed::HashTree, distributed::ReplicatedRows, distributed::simulation::NodeId;

// ReplicatedRows doesn't expose its trees, so this builds one with each row in the same leaf.
HashTree merkle_tree_of(const ReplicatedRows& replicas, NodeId node) {
  HashTree tree(replicas.options().tree_levels);
  std::uint64_t key = 0;
  for (std::uint32_t row = 0; row < replicas.options().rows; ++row) {
    while (tree.leaf_of(key) != replicas.leaf_of(row)) ++key;
    tree.change(key++, 0, replicas.copy(node, row).version);
  }
  return tree;
}

}  // namespace

std::optional<TreeDiff> TreeDiff::of(const ReplicatedRows& replicas) {
  std::optional<TreeDiff> first;
  for (NodeId a = 0; a < replicas.options().copies; ++a) {
    for (NodeId b = a + 1; b < replicas.options().copies; ++b) {
      if (!replicas.up(a) || !replicas.up(b)) continue;
      TreeDiff pair{a, b, merkle_tree_of(replicas, a), merkle_tree_of(replicas, b)};
      if (pair.differs(1)) return pair;
      if (!first) first = std::move(pair);
    }
  }
  return first;
}

std::uint64_t TreeDiff::short_hash(NodeId node, std::uint32_t index) const {
  // Real hashes would collide at two digits. Cubing modulo 89 scrambles the numbers one-to-one.
  const std::uint64_t number = 20 + index + (node == a && differs(index) ? 32 : 0);
  return 10 + number * number * number % 89;
}

bool TreeDiff::has_compared(const ReplicatedRows& replicas, std::uint32_t index) const {
  const auto& looks = replicas.comparison().looks;
  return std::any_of(looks.begin(), looks.end(), [&](const auto& look) {
    return look.node == index && std::min(look.a, look.b) == a && std::max(look.a, look.b) == b;
  });
}

}  // namespace microsims
