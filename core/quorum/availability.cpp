#include "quorum/availability.hpp"

#include <algorithm>
#include <cstdint>
#include <limits>

#include "internal/arguments.hpp"

namespace distributed {

double at_least_up_probability(int nodes, int count, double node_availability) {
  require_at_least("availability: the number of nodes", nodes, 0);
  require_share("availability: the availability of a node", node_availability);
  if (count <= 0) return 1.0;
  if (count > nodes) return 0.0;
  if (node_availability == 1) return 1.0;

  // Start at the most likely number of live nodes and work outward, keeping each probability
  // relative to that of the mode. The probabilities themselves would underflow for large clusters,
  // but these ratios don't.
  const double odds = node_availability / (1 - node_availability);
  const double top = static_cast<double>(nodes);
  const auto mode =
      std::min<std::int64_t>(nodes, static_cast<std::int64_t>((top + 1) * node_availability));
  double enough = 0, too_few = 0;
  const auto tally = [&](std::int64_t up, double weight) {
    (up >= count ? enough : too_few) += weight;
  };
  // A subnormal weight can round back to itself and never reach 0, so stop above those. The mode's
  // weight is large, so that nothing is left out that a double could show.
  constexpr double at_mode = 0x1p200;
  constexpr double least = std::numeric_limits<double>::min();
  double weight = at_mode;
  for (std::int64_t up = mode; up <= nodes && weight > least; ++up) {
    tally(up, weight);
    weight *= odds * static_cast<double>(nodes - up) / (static_cast<double>(up) + 1);
  }
  weight = at_mode;
  for (std::int64_t up = mode; up > 0 && weight > least; --up) {
    weight *= static_cast<double>(up) / (odds * (static_cast<double>(nodes - up) + 1));
    tally(up - 1, weight);
  }
  return enough / (enough + too_few);
}

double write_availability(const Quorum& quorum, double node_availability) {
  validate(quorum);
  return at_least_up_probability(quorum.n, quorum.w, node_availability);
}

double read_availability(const Quorum& quorum, double node_availability) {
  validate(quorum);
  return at_least_up_probability(quorum.n, quorum.r, node_availability);
}

}  // namespace distributed
