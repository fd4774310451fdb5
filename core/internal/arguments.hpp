#pragma once
// Checks that many functions make of their arguments. Each rejects NaN and throws
// std::out_of_range with a message that starts with `name`.
//
//   require_share("bursts: the share", share);

#include <algorithm>

#include "random/elementary.hpp"
#include "simulation/time.hpp"
#include "text/error.hpp"

namespace distributed {

inline void require_share(const char* name, double value) {
  if (!(value >= 0 && value <= 1)) throw_out_of_range(name, " is ", value, ", must be 0 to 1");
}

inline void require_nonnegative(const char* name, double value) {
  if (value >= 0 && value < infinity) return;
  throw_out_of_range(name, " is ", value, ", must be at least 0 and finite");
}

inline void require_positive(const char* name, double value) {
  if (value > 0 && value < infinity) return;
  throw_out_of_range(name, " is ", value, ", must be above 0 and finite");
}

/// `at` + `delay`, for a delay of at least 0. A sum that would overflow into the past is `never`.
constexpr simulation::Time later_by(simulation::Time at, simulation::Time delay) {
  return std::min(at, simulation::never - delay) + delay;
}

}  // namespace distributed
