#include "partition/bounded_loads.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>

#include "internal/partition/scaled_weights.hpp"

namespace distributed::bounded_loads_detail {

void check_load_factor(double factor) {
  if (!(factor >= 1) || !std::isfinite(factor)) {
    throw_invalid_argument("bounded loads: the factor must be at least 1");
  }
}

std::vector<std::size_t> bounded_capacities(const Nodes& nodes,
                                            const std::vector<std::size_t>& points,
                                            std::size_t keys, double factor) {
  const std::vector<double> weights = scaled_weights(relative_weights(nodes));
  double total = 0;
  for (std::size_t i = 0; i < nodes.size(); ++i) total += points[i] > 0 ? weights[i] : 0;
  std::vector<std::size_t> capacities(nodes.size());
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (points[i] == 0) continue;
    const double fair = static_cast<double>(keys) * weights[i] / total;
    // A bound that is a whole number may come out a rounding error above it, and gain a key.
    const double bound = factor * fair;
    const double whole = std::floor(bound);
    const double capacity = bound - whole <= 0x1p-50 * whole ? whole : whole + 1;
    const bool fits = capacity < static_cast<double>(SIZE_MAX);
    capacities[i] = fits ? static_cast<std::size_t>(capacity) : SIZE_MAX;
  }
  return capacities;
}

}  // namespace distributed::bounded_loads_detail
