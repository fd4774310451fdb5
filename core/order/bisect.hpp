#pragma once
// Finds where a predicate changes from true to false, by bisecting down to two adjacent doubles.
//
//   bisect(1, 2, [](double x) { return x * x < 2; });        // 1.4142135623730951
//   bisect_beyond(1, [](double x) { return x * x < 2e6; });  // 1414.213562373095

#include <limits>

namespace distributed {

/// The first number for which `before` is false. `before` must be true for `low` and false for
/// `high`.
template <typename Before>
double bisect(double low, double high, Before before) {
  while (true) {
    // The difference can overflow if the signs differ, and the sum if they don't.
    const double middle = low < 0 && high > 0 ? (low + high) / 2 : low + (high - low) / 2;
    if (!(middle > low && middle < high)) return high;
    (before(middle) ? low : high) = middle;
  }
}

/// Like bisect(), but searches from 0 with no known upper bound. `high` is a first guess, which
/// is doubled until `before` is false for it. Returns 0 if `before` is false for 0, and
/// infinity if it is true for every number.
template <typename Before>
double bisect_beyond(double high, Before before) {
  if (!before(0.0)) return 0;
  if (high <= 0) high = 1;  // doubling it would never end
  while (high <= (std::numeric_limits<double>::max)() && before(high)) high *= 2;
  return high <= (std::numeric_limits<double>::max)() ? bisect(0, high, before) : high;
}

}  // namespace distributed
