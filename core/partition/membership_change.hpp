#pragma once
// Compares how many keys move when a node joins or leaves: the minimum, the number on a ring, and
// the number under other partitioning methods.
//
//   const MembershipChange change(ring, {.id = 6, .name = "node-6"}, true);
//   change.least();                            // with five nodes before: a sixth of the keys
//   for (const auto& method : compare_methods(change, keys)) method.moved;

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "hash_mod.hpp"
#include "ring.hpp"

namespace distributed {

struct MembershipChange {
  MembershipChange() = default;
  /// Adds `changed` to a copy of `ring` if `joins`, and otherwise removes it. Throws as
  /// Ring::join() or Ring::leave() does.
  MembershipChange(const Ring& ring, const Node& changed, bool joins);

  Ring before, after;
  Node node;  ///< the node that joined or left

  bool joined() const { return after.nodes().size() > before.nodes().size(); }
  /// The smallest fraction of keys that must move to keep all shares in proportion to the weights:
  /// the share of the node that joined or left. With equal weights, that is 1/N.
  double least() const;
  /// The expected fraction of keys that hash mod N moves, if all weights are 1.
  double hash_mod_law() const { return hash_mod_moves(before.nodes(), after.nodes()); }
  /// How many of `keys` hash mod N actually moves. That method needs whole weights, so others are
  /// scaled. Throws std::invalid_argument if that takes numbers above 1,000,000.
  std::size_t moved_by_hash_mod(std::span<const std::string> keys) const;
  /// How many nodes took over arcs from the node that left.
  std::size_t heirs() const;
};

struct MethodMoves {
  const char* name;      ///< short enough for an axis label
  std::size_t moved;     ///< how many keys changed owner
  double max_over_mean;  ///< the load of the fullest node after the change; 1 is the mean
};

/// Applies the change to five methods and returns the results in this order: the ring, rendezvous,
/// Maglev, jump hash and hash mod N. Throws as moved_by_hash_mod() does.
std::vector<MethodMoves> compare_methods(const MembershipChange& change,
                                         std::span<const std::string> keys);

}  // namespace distributed
