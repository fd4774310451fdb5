#pragma once
// Range sharding by key values: each node has a run (a contiguous range) of values. A new node
// splits the run with the most rows. When a node leaves, its run is merged with a neighboring one.
// HBase differs: a node has many runs, and a run is split when it grows too large.
//
//   std::vector<NodeId> owners = even_runs(rows, 4);   // assigns the values to nodes 1 to 4
//   split_fullest(owners, rows, 5);                    // node 5 takes half of the fullest run
//   merge_with_neighbour(owners, rows, 5);             // its run goes to a neighbor
//
//   rows 15 15 15 15  ─►  15 15 15 8 7      a split moves M/(2N) of M rows on N even nodes, fewer
//                                           than the M/(N+1) that would keep them even
//
// rows[v] is the number of rows with value v, and owners[v] is the node that holds all of them.
// Node ids start at 1. All functions throw std::invalid_argument if `owners` and `rows` differ in
// length, or if the node id or node count is 0. They throw std::out_of_range if the number of
// rows would overflow.

#include <cstddef>
#include <span>
#include <vector>

#include "nodes.hpp"

namespace distributed {

/// Returns the owner of each value, giving nodes 1, 2, ... one contiguous range each. Splits are as
/// even as possible without dividing a value, so a node may get no values.
std::vector<NodeId> even_runs(std::span<const std::size_t> rows, NodeId nodes);

/// Splits the fullest run that can be split, meaning that at least two of its values have rows. The
/// parts are as even as possible, and `newcomer` takes the upper one. Does nothing if no run can be
/// split.
void split_fullest(std::vector<NodeId>& owners, std::span<const std::size_t> rows, NodeId newcomer);

/// Gives each run of `leaving` to the neighboring node with fewer rows in total, or on a tie to the
/// one with the lower values. Also throws std::invalid_argument if no other node has a run.
void merge_with_neighbour(std::vector<NodeId>& owners, std::span<const std::size_t> rows,
                          NodeId leaving);

}  // namespace distributed
