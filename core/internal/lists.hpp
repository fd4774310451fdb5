#pragma once
// Small operations on lists of nodes, writes and other numbers.

#include <algorithm>
#include <cstdint>
#include <functional>
#include <vector>

#include "random/distributions.hpp"

namespace distributed {

bool contains(const auto& items, const auto& item) {
  return std::find(items.begin(), items.end(), item) != items.end();
}

/// Adds the item to an ascending list, unless it is there already.
template <typename Item>
void insert_once(std::vector<Item>& ascending, Item item) {
  const auto place = std::lower_bound(ascending.begin(), ascending.end(), item);
  if (place == ascending.end() || *place != item) ascending.insert(place, item);
}

/// The list must not be empty.
template <typename Item>
Item random_item(Generator& rng, const std::vector<Item>& items) {
  return items[uniform_below(rng, static_cast<std::uint32_t>(items.size()))];
}

/// The numbers from 0 to `count` - 1 that pass the test, in ascending order.
template <typename Index = std::uint32_t>
std::vector<Index> indexes_where(auto count, const auto& passes) {
  std::vector<Index> found;
  for (Index index = 0; index < static_cast<Index>(count); ++index) {
    if (passes(index)) found.push_back(index);
  }
  return found;
}

/// Whether all of a cluster's first `count` nodes that are up are alike.
bool live_nodes_agree(const auto& cluster, std::size_t count, const auto& are_alike) {
  const auto live = indexes_where(count, [&](std::uint32_t node) { return cluster.up(node); });
  return std::adjacent_find(live.begin(), live.end(), std::not_fn(are_alike)) == live.end();
}

}  // namespace distributed
