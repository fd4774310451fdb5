#include "partition/bounded_loads.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>

namespace distributed::bounded_loads_detail {

void check_load_factor(double factor) {
  if (!(factor >= 1) || !std::isfinite(factor)) {
    throw_invalid_argument("bounded loads: the factor must be at least 1");
  }
}

std::vector<std::size_t> bounded_capacities(const Nodes& nodes,
                                            const std::vector<std::size_t>& points,
                                            std::size_t keys, double factor) {
  std::vector<double> weights = relative_weights(nodes);
  // Scaling by a power of two is exact, and keeps the sums and products of huge weights finite.
  int exponent = 0;
  std::frexp(*std::max_element(weights.begin(), weights.end()), &exponent);
  for (double& weight : weights) weight = std::ldexp(weight, -exponent);
  double total = 0;
  for (std::size_t i = 0; i < nodes.size(); ++i) total += points[i] > 0 ? weights[i] : 0;
  std::vector<std::size_t> capacities(nodes.size());
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (points[i] == 0) continue;
    const double fair = static_cast<double>(keys) * weights[i] / total;
    const double capacity = std::ceil(factor * fair);
    const bool fits = capacity < static_cast<double>(SIZE_MAX);
    capacities[i] = fits ? static_cast<std::size_t>(capacity) : SIZE_MAX;
  }
  return capacities;
}

}  // namespace distributed::bounded_loads_detail
