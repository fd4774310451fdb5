#include "growth/scalability.hpp"

#include <algorithm>
#include <cmath>

#include "internal/arguments.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed::growth {
namespace {

void check(const Scalability& law) {
  require_share("scalability: the contention", law.contention);
  require_share("scalability: the coherency", law.coherency);
}

}  // namespace

double capacity(const Scalability& law, double n) {
  check(law);
  if (!(n >= 1 && n < infinity))
    throw_out_of_range("scalability: the size is ", n, ", must be 1 or more");
  const double cost = 1 + law.contention * (n - 1) + law.coherency * n * (n - 1);
  // The square of a huge n overflows, although the result is well above 0.
  return cost < infinity ? n / cost : 1 / (law.contention + law.coherency * n);
}

double best_size(const Scalability& law) {
  check(law);
  if (law.coherency == 0) return infinity;
  // If a second core already does harm, the curve peaks below 1, which isn't a size.
  return std::max(1.0, std::sqrt(1 - law.contention) / std::sqrt(law.coherency));
}

}  // namespace distributed::growth
