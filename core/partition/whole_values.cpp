#include "partition/whole_values.hpp"

#include <algorithm>
#include <limits>

#include "internal/partition/total_rows.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

using Counts = std::vector<std::size_t>;

// The row count of each node, indexed by node id. Values without an owner are not counted.
Counts rows_of_nodes(const std::vector<NodeId>& owners, std::span<const std::size_t> rows,
                     NodeId last) {
  for (const NodeId owner : owners) {
    if (owner > last) throw_invalid_argument("whole values: there is no node ", owner);
  }
  total_rows(rows);  // throws if a count could overflow
  if (last == std::numeric_limits<NodeId>::max())
    throw_out_of_range("whole values: ids must be below ", last);
  Counts counts(std::size_t{last} + 1);
  for (std::size_t value = 0; value < owners.size(); ++value) counts[owners[value]] += rows[value];
  return counts;
}

NodeId emptiest(const Counts& counts, NodeId nodes) {
  const auto first = counts.begin() + 1;
  return static_cast<NodeId>(std::min_element(first, first + nodes) - counts.begin());
}

void check_lengths(const std::vector<NodeId>& owners, std::span<const std::size_t> rows) {
  if (owners.size() != rows.size()) {
    throw_invalid_argument("whole values: there must be an owner for each value");
  }
}

}  // namespace

std::vector<NodeId> dealt(std::span<const std::size_t> rows, NodeId nodes) {
  std::vector<NodeId> owners;
  deal_rest(owners, rows, nodes);
  return owners;
}

void deal_rest(std::vector<NodeId>& owners, std::span<const std::size_t> rows, NodeId nodes) {
  if (nodes == 0) throw_invalid_argument("whole values: there must be at least one node");
  if (owners.size() > rows.size()) {
    throw_invalid_argument("whole values: there must not be more owners than values");
  }
  Counts counts = rows_of_nodes(owners, rows, nodes);
  while (owners.size() < rows.size()) {
    const NodeId owner = emptiest(counts, nodes);
    counts[owner] += rows[owners.size()];
    owners.push_back(owner);
  }
}

void relieve(std::vector<NodeId>& owners, std::span<const std::size_t> rows, NodeId newcomer) {
  check_lengths(owners, rows);
  if (newcomer == 0) throw_invalid_argument("whole values: nodes are counted from 1");
  Counts counts = rows_of_nodes(owners, rows, newcomer);
  std::vector<Counts> values(newcomer + 1);  // each node's values that may still move
  for (std::size_t value = 0; value < owners.size(); ++value) {
    if (rows[value] > 0) values[owners[value]].push_back(value);
  }
  const std::size_t share = total_rows(rows) / newcomer;
  while (counts[newcomer] < share) {
    // A node whose values have all been looked at cannot be relieved.
    NodeId fullest = 0;
    for (NodeId node = 1; node < newcomer; ++node) {
      if (!values[node].empty() && (fullest == 0 || counts[node] > counts[fullest])) fullest = node;
    }
    if (fullest == 0) return;
    const std::size_t value = values[fullest].back();
    values[fullest].pop_back();
    if (counts[newcomer] + rows[value] >= counts[fullest]) continue;
    owners[value] = newcomer;
    counts[fullest] -= rows[value];
    counts[newcomer] += rows[value];
  }
}

void hand_over(std::vector<NodeId>& owners, std::span<const std::size_t> rows, NodeId leaving,
               NodeId staying) {
  check_lengths(owners, rows);
  if (staying == 0) throw_invalid_argument("whole values: there must be at least one node");
  Counts counts = rows_of_nodes(owners, rows, std::max(leaving, staying));
  for (std::size_t value = 0; value < owners.size(); ++value) {
    if (owners[value] != leaving) continue;
    owners[value] = emptiest(counts, staying);
    counts[owners[value]] += rows[value];
  }
}

}  // namespace distributed
