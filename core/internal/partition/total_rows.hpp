#pragma once

#include <cstddef>
#include <span>

#include "order/counter.hpp"

namespace distributed {

/// Throws std::out_of_range if the sum overflows, which would make a full shard look empty.
inline std::size_t total_rows(std::span<const std::size_t> counts) {
  std::size_t total = 0;
  for (const std::size_t count : counts) count_up(total, "the number of rows", count);
  return total;
}

}  // namespace distributed
