#pragma once
// Checks that many functions make of their arguments. Each rejects NaN, and throws with a message
// that starts with `name`: require_*() a std::out_of_range, and validate_*() a std::invalid_argument.
//
//   require_share("bursts: the share", share);

#include <algorithm>
#include <type_traits>

#include "random/elementary.hpp"
#include "simulation/time.hpp"
#include "text/error.hpp"

namespace distributed {

// Inlining these keeps their names out of the Wasm modules, which have no error messages.

template <typename Number>
[[gnu::always_inline]] inline void require_between(const char* name, Number value, int low,
                                                   std::type_identity_t<Number> high) {
  if (value >= static_cast<Number>(low) && value <= high) return;
  throw_out_of_range(name, " is ", value, ", must be ", low, " to ", high);
}

[[gnu::always_inline]] inline void require_at_least(const char* name, auto value, int least) {
  if (!(value >= least)) throw_out_of_range(name, " is ", value, ", must be at least ", least);
}

[[gnu::always_inline]] inline void require_index(const char* name, std::size_t index,
                                                 std::size_t count) {
  if (index >= count) throw_out_of_range(name, " ", index, " does not exist; there are ", count);
}

template <typename Number>
[[gnu::always_inline]] inline void validate_between(const char* name, Number value, int low,
                                                    std::type_identity_t<Number> high) {
  if (value >= static_cast<Number>(low) && value <= high) return;
  throw_invalid_argument(name, " is ", value, ", must be ", low, " to ", high);
}

[[gnu::always_inline]] inline void validate_at_least(const char* name, auto value, int least) {
  if (!(value >= least)) throw_invalid_argument(name, " is ", value, ", must be at least ", least);
}

[[gnu::always_inline]] inline void validate_positive(const char* name, auto value) {
  if (!(value > 0)) throw_invalid_argument(name, " is ", value, ", must be above 0");
}

inline void require_share(const char* name, double value) {
  require_between(name, value, 0, 1);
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
