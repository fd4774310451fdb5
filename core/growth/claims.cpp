#include "growth/claims.hpp"

#include <algorithm>
#include <cmath>

#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed::growth {

// A single machine spends time r on reads and w on writes. With replicas, each machine spends r/(1
// + replicas) and w. Solve r + w = times (r/(1 + replicas) + w) for the fraction of writes.
double most_writes(std::uint32_t replicas, double times, const Setup& setup, const Demand& demand,
                   const Costs& costs) {
  const double machines = 1. + replicas;
  if (!(times > 1 && times <= machines)) {
    throw_out_of_range("claim: ", replicas, " replicas cannot make a database ", times,
                       " times as fast; must be above 1 and at most ", machines);
  }
  const Setup machine{setup.cores, setup.index, setup.copied_column, setup.connections};
  const RequestCosts of = costs_of(machine, demand, costs);
  const double read = (1 - costs.search_share) * sum(of.read) + costs.search_share * sum(of.search);
  const double saved = read * (1 - times / machines), repeated = sum(of.write) * (times - 1);
  return saved > 0 ? saved / (saved + repeated) : 0;
}

double longest_write(double writes, std::uint32_t cores, const Costs& costs) {
  if (!(writes > 0)) throw_out_of_range("claim: ", writes, " writes a second, must be above 0");
  return 1e6 * capacity(costs.cores, cores) / writes;
}

double longest_wait(std::uint32_t cores, std::uint32_t disks) {
  if (cores < 1) throw_out_of_range("claim: a machine has ", cores, " cores, must be 1 or more");
  return 1 + static_cast<double>(disks) / cores;
}

// capacity(2n) = times capacity(n) is quadratic in n: a n² + b n = c.
double size_worth_doubling(double times, const Scalability& law) {
  if (!(times > 1 && times <= 2)) {
    throw_out_of_range("claim: twice the cores do ", times,
                       " times the work; must be above 1 and at most 2");
  }
  capacity(law, 1);  // validates the coefficients
  const double a = (4 * times - 2) * law.coherency;
  const double b = 2 * (times - 1) * (law.contention - law.coherency);
  const double c = (2 - times) * (1 - law.contention);
  if (a == 0 && b == 0) return infinity;
  if (a == 0) return std::max(c / b, 1.);
  // Of the two forms of the root, use the one that doesn't subtract nearly equal numbers.
  const double root = std::sqrt(b * b + 4 * a * c);
  return std::max(b > 0 ? 2 * c / (std::max(root, b) + b) : (root - b) / (2 * a), 1.);
}

}  // namespace distributed::growth
