#pragma once
// Directory sharding by key values: a table says which node has which value. Moving single values
// keeps the nodes even.
//
//   std::vector<NodeId> owners = dealt(rows, 4);     // assigns the values to nodes 1 to 4
//   relieve(owners, rows, 5);                        // node 5 joins and takes its share
//   hand_over(owners, rows, 5, 4);                   // node 5 leaves, and nodes 1 to 4 stay
//
// rows[v] is the number of rows with value v, and owners[v] is the node that holds them.
//
// If every row has a distinct value, this moves the minimum number of rows (least_moves.hpp) and
// balances the nodes to within one row. Rows with the same value always stay together, however full
// their node is, so a low-cardinality key can leave the nodes unbalanced.

#include <cstddef>
#include <span>
#include <vector>

#include "nodes.hpp"

namespace distributed {

/// Returns the owner of each value. Values are assigned in order, each to the node (1 to `nodes`)
/// with the fewest rows so far, and ties go to the lowest node. Throws std::invalid_argument if
/// `nodes` is 0.
std::vector<NodeId> dealt(std::span<const std::size_t> rows, NodeId nodes);

/// Like dealt(), but only for the values at the end of `rows` that have no entry in `owners` yet.
/// Also throws std::invalid_argument if `owners` is longer than `rows`.
void deal_rest(std::vector<NodeId>& owners, std::span<const std::size_t> rows, NodeId nodes);

/// Moves values to `newcomer` one at a time, each from the node with the most rows. Stops once
/// `newcomer` has at least an even share of the rows, rounded down. Skips a value if `newcomer`
/// would end up with as many rows as the donor had, or more. Throws std::invalid_argument if the
/// lists differ in length, `newcomer` is 0, or an owner's id is higher than `newcomer`.
void relieve(std::vector<NodeId>& owners, std::span<const std::size_t> rows, NodeId newcomer);

/// Moves each value of `leaving`, in order, to the node (1 to `staying`) with the fewest rows.
/// Throws std::invalid_argument if the lists differ in length, `staying` is 0, or an owner's id is
/// higher than both `leaving` and `staying`.
void hand_over(std::vector<NodeId>& owners, std::span<const std::size_t> rows, NodeId leaving,
               NodeId staying);

}  // namespace distributed
