#pragma once
// Shrinks the input of a failing test by removing blocks of it, large ones first.
//
//   shrink(steps, [](const std::vector<Step>& fewer) { return fails(fewer); });
//
// Source: A. Zeller and R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE
// TSE 28(2), 2002.

#include <algorithm>
#include <bit>
#include <cstddef>
#include <utility>
#include <vector>

namespace distributed::simulation {

/// Removes up to `count` items, starting at index `first`. False if there is no such index.
template <typename Item>
bool erase_block(std::vector<Item>& items, std::size_t first, std::size_t count) {
  if (first >= items.size()) return false;
  const auto begin = items.begin() + static_cast<std::ptrdiff_t>(first);
  items.erase(begin, begin + static_cast<std::ptrdiff_t>((std::min)(count, items.size() - first)));
  return true;
}

/// Removes items for as long as fails(items) holds. Afterward, no single item can be removed.
template <typename Item, typename Fails>
void shrink(std::vector<Item>& items, Fails fails) {
  std::size_t size_before = 0;
  do {
    size_before = items.size();
    for (std::size_t block = std::bit_floor(items.size()); block > 0; block /= 2) {
      for (std::size_t first = 0; first < items.size();) {
        std::vector<Item> fewer = items;
        erase_block(fewer, first, block);
        if (fails(fewer)) {
          items = std::move(fewer);
        } else {
          first += block;
        }
      }
    }
  } while (items.size() < size_before);
}

}  // namespace distributed::simulation
