#include "repair/hash_tree.hpp"

#include "internal/arguments.hpp"
#include "random/elementary.hpp"
#include "random/generator.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

int checked(int levels) {
  require_between("hash tree: the number of levels", levels, 0, 24);
  return levels;
}

// Hashes an ordered pair of numbers. Unlike xxHash, it needs no byte buffer.
std::uint64_t mix(std::uint64_t a, std::uint64_t b) {
  std::uint64_t state = a;
  state = split_mix_64(state) + b;
  return split_mix_64(state);
}

void compare_below(const HashTree& a, const HashTree& b, std::uint32_t node, int level,
                   TreeComparison& result) {
  ++result.hashes;
  if (a.hash(node) == b.hash(node)) return;
  if (level == a.levels()) {
    result.leaves.push_back(node - (1u << level));
    return;
  }
  compare_below(a, b, 2 * node, level + 1, result);
  compare_below(a, b, 2 * node + 1, level + 1, result);
}

}  // namespace

HashTree::HashTree(int levels) : levels_(checked(levels)), nodes_(std::size_t{2} << levels) {
  for (std::size_t node = (nodes_.size() / 2) - 1; node > 0; --node) {
    nodes_[node] = mix(nodes_[2 * node], nodes_[2 * node + 1]);
  }
}

std::uint64_t HashTree::hash(std::uint32_t node) const {
  if (node == 0 || node >= nodes_.size()) throw_out_of_range("hash tree: there is no node ", node);
  return nodes_[node];
}

std::uint32_t HashTree::leaf_of(std::uint64_t key) const {
  return levels_ == 0 ? 0 : static_cast<std::uint32_t>(mix(key, 0) >> (64 - levels_));
}

// A leaf's hash is the sum of its rows' hashes, so the order of the rows does not matter.
void HashTree::change(std::uint64_t key, std::uint64_t old_version, std::uint64_t new_version) {
  std::uint32_t node = (1u << levels_) + leaf_of(key);
  if (old_version != 0) nodes_[node] -= mix(key, old_version);
  if (new_version != 0) nodes_[node] += mix(key, new_version);
  for (node /= 2; node > 0; node /= 2) nodes_[node] = mix(nodes_[2 * node], nodes_[2 * node + 1]);
}

TreeComparison compare(const HashTree& a, const HashTree& b) {
  if (a.levels() != b.levels()) {
    throw_invalid_argument("hash tree: one has ", a.levels(), " levels, the other ", b.levels());
  }
  TreeComparison result;
  compare_below(a, b, 1, 0, result);
  return result;
}

double hashes_by_law(int levels, double rows) {
  checked(levels);
  if (!(rows == 0 || rows >= 1)) {
    throw_out_of_range("hash tree: the number of rows is ", rows, ", must be 0, or at least 1");
  }
  if (rows == 0 || levels == 0) return 1;
  double nodes = 1;  // expected non-leaf nodes that differ, starting with the root
  for (int level = 1; level < levels; ++level) {
    const double m = static_cast<double>(1u << level);
    nodes -= m * portable_expm1(rows * portable_log1p(-1 / m));
  }
  return 1 + 2 * nodes;
}

}  // namespace distributed
