#pragma once
// A Merkle tree over a replica's rows. Two replicas use it to find which rows differ without
// sending the rows.
//
//   HashTree a(10), b(10);                     // 1024 leaves each
//   a.change(key, 0, 1);                       // a has version 1 of the row, b does not
//   compare(a, b).hashes;                      // 21: the root, plus two on each of ten levels
//   compare(a, b).leaves;                      // the key's leaf, whose rows must be exchanged
//   hashes_by_law(10, 1);                      // 21
//
//             root            if the roots are equal, one hash shows that nothing differs;
//            /    \           otherwise their children are compared, and so on down the tree
//          =        ≠
//                  / \        the top bits of a key's hash select the row's leaf
//                 =   ≠
//
// Dynamo repairs replicas this way. Cassandra sends whole trees to one node, which compares them.
//
// Sources: R. Merkle, "A Digital Signature Based on a Conventional Encryption Function", CRYPTO
// 1987; G. DeCandia et al., "Dynamo", SOSP 2007, section 4.7.

#include <cstdint>
#include <vector>

namespace distributed {

class HashTree {
 public:
  /// Creates a tree with 2^levels empty leaves. Throws std::out_of_range unless 0 <= levels <= 24.
  explicit HashTree(int levels);

  int levels() const { return levels_; }
  /// The leaf that holds the row with this key, from 0 to 2^levels - 1.
  std::uint32_t leaf_of(std::uint64_t key) const;

  /// Updates the tree for a row's new version. Version 0 means that the row is absent.
  void change(std::uint64_t key, std::uint64_t old_version, std::uint64_t new_version);

  /// The hash of a tree node. The root is 1, node i has children 2i and 2i + 1, and leaves are
  /// last. Throws std::out_of_range if there is no such node.
  std::uint64_t hash(std::uint32_t node) const;

 private:
  int levels_;
  std::vector<std::uint64_t> nodes_;  // hashes by node number; index 0 is unused
};

struct TreeComparison {
  std::uint64_t hashes = 0;             ///< hashes sent, one for each tree node compared
  std::vector<std::uint32_t> leaves{};  ///< the leaves that differ, in ascending order
};

/// Compares two trees from the root down, skipping subtrees with equal hashes. Throws
/// std::invalid_argument unless both trees have the same number of levels.
TreeComparison compare(const HashTree& a, const HashTree& b);

/// The expected number of hashes sent if `rows` rows differ, each in a random leaf: 1 + 2 Σ m (1 -
/// (1 - 1/m)^rows), summed over the non-leaf levels of m nodes each. Throws std::out_of_range
/// unless `levels` is 0 to 24 and `rows` is 0 or at least 1.
double hashes_by_law(int levels, double rows);

}  // namespace distributed
