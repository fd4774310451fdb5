#include "quorum/staleness.hpp"

#include <algorithm>
#include <limits>

#include "internal/arguments.hpp"
#include "internal/whole_power.hpp"
#include "random/elementary.hpp"

namespace distributed {

double stale_read_probability(const Quorum& quorum) {
  validate(quorum);
  if (quorum.consistent()) return 0.0;
  // The ratio is symmetric in w and r. It is a product of factors below 1, so nothing overflows and
  // nothing cancels, however large n is.
  const auto [fewer, more] = std::minmax(quorum.w, quorum.r);
  // Scaled up, because a subnormal product can round back to itself and never reach 0.
  constexpr double scale = 0x1p200;
  double probability = scale;
  for (int i = 0; i < fewer && probability > std::numeric_limits<double>::min(); ++i) {
    probability *= static_cast<double>(quorum.n - more - i) / static_cast<double>(quorum.n - i);
  }
  return probability / scale;
}

double k_staleness_probability(const Quorum& quorum, int k) {
  require_at_least("k-staleness: k", k, 0);
  const double once = stale_read_probability(quorum);
  // A high power would multiply the rounding error of a probability near 1.
  if (k > 1000 && once > 0.5) {
    const auto [fewer, more] = std::minmax(quorum.w, quorum.r);
    double logarithm = 0;
    for (int i = 0; i < fewer; ++i) {
      logarithm += portable_log1p(-static_cast<double>(more) / (quorum.n - i));
    }
    return portable_exp(k * logarithm);
  }
  return whole_power(once, k);
}

}  // namespace distributed
