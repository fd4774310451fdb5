#include "partition/fan_out.hpp"

#include <numbers>

#include "internal/arguments.hpp"
#include "internal/whole_power.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

// 1 + 1/2 + ... + 1/k. Above 1000 terms, Euler's series gives full precision.
double harmonic(std::size_t k) {
  constexpr std::size_t many = 1000;
  if (k > many) {
    const double n = static_cast<double>(k);
    return portable_log(n) + std::numbers::egamma + (0.5 - 1 / (12 * n)) / n;
  }
  double sum = 0;
  for (; k > 0; --k) sum += 1 / static_cast<double>(k);
  return sum;
}

}  // namespace

double slow_probability(double p, std::size_t shards) {
  require_share("fan-out: the probability", p);
  if (shards == 0) return 0;
  return -portable_expm1(static_cast<double>(shards) * portable_log1p(-p));
}

double share_for_slowest(double share, std::size_t shards) {
  if (!(share > 0 && share <= 1) || shards == 0) {
    throw_out_of_range(
        "fan-out: the share is ", share, " of ", shards,
        " shards; the share must be above 0 and at most 1, and there must be a shard");
  }
  return portable_pow(share, 1 / static_cast<double>(shards));
}

double mean_slowest_exponential(double mean, std::size_t shards) {
  require_nonnegative("fan-out: the mean", mean);
  return mean * harmonic(shards);
}

double mean_slowest(std::span<const double> ascending, std::size_t shards) {
  // Every value is compared, so a NaN is caught too.
  bool fine =
      !ascending.empty() && ascending[0] > -infinity && (shards > 0 || ascending.back() < infinity);
  for (std::size_t i = 1; i < ascending.size(); ++i) fine &= ascending[i - 1] <= ascending[i];
  if (!fine) {
    throw_invalid_argument(
        "fan-out: the latencies must be numbers in ascending order, and there must be at least "
        "one");
  }
  if (ascending.back() == infinity) return infinity;
  double sum = 0, below = shards == 0 ? 1 : 0;
  for (std::size_t i = 0; i < ascending.size(); ++i) {
    const double up_to =
        whole_power(static_cast<double>(i + 1) / static_cast<double>(ascending.size()), shards);
    sum += ascending[i] * (up_to - below);
    below = up_to;
  }
  return sum;
}

}  // namespace distributed
