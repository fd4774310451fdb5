#pragma once
// Overflow-checked counters. A timestamp that wrapped around to 0 would look older than all others.

#include <concepts>
#include <limits>
#include <type_traits>

#include "../text/error.hpp"

namespace distributed {

/// Adds `by` to `counter` and returns the new value. If the sum does not fit, changes nothing and
/// throws std::out_of_range, with `name` in the message.
template <std::integral Count>
Count count_up(Count& counter, const char* name, std::type_identity_t<Count> by = 1) {
  using Range = std::numeric_limits<Count>;
  if (by > 0 ? counter > (Range::max)() - by : counter < (Range::min)() - by) {
    throw_out_of_range(name, " is at the end of its range; its size must stay below 2^",
                       Range::digits);
  }
  return counter += by;
}

}  // namespace distributed
