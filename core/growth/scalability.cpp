#include "growth/scalability.hpp"

#include <algorithm>
#include <cmath>

#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed::growth {
namespace {

void check(const Scalability& law) {
  const auto is_share = [](double value) { return value >= 0 && value <= 1; };
  if (is_share(law.contention) && is_share(law.coherency)) return;
  throw_out_of_range("scalability: contention is ", law.contention, " and coherency ",
                     law.coherency, ", both must be 0 to 1");
}

}  // namespace

double capacity(const Scalability& law, double n) {
  check(law);
  if (!(n >= 1 && n < infinity))
    throw_out_of_range("scalability: the size is ", n, ", must be 1 or more");
  return n / (1 + law.contention * (n - 1) + law.coherency * n * (n - 1));
}

double best_size(const Scalability& law) {
  check(law);
  if (law.coherency == 0) return infinity;
  // If a second core already does harm, the curve peaks below 1, which isn't a size.
  return std::max(1.0, std::sqrt((1 - law.contention) / law.coherency));
}

}  // namespace distributed::growth
