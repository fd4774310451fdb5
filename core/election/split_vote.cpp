#include "election/split_vote.hpp"

#include <algorithm>
#include <limits>

#include "internal/arguments.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed::election {

double split_vote_probability(std::uint32_t servers, std::uint32_t up, double latency) {
  validate_between("split_vote_probability: the number of servers", servers, 1, 1000);
  validate_between("split_vote_probability: the number that are up", up, 1, servers);
  validate_between("split_vote_probability: the latency, as a share of the range,", latency, 0, 1);
  if (servers == 1) return 0;
  const std::uint32_t half = servers / 2;
  if (up <= half) return 1;
  const std::uint32_t others = up - half;  // c - 1: the rival candidates needed for a split
  if (latency == 0) return 0;
  if (latency == 1) return 1;
  // Use logarithms, because the powers in a term can underflow while its coefficient is huge.
  const double log_hit = portable_log(latency), log_miss = portable_log(1 - latency);
  double log_choose = 0;
  double sum = 0;
  for (std::uint32_t k = 0; k <= up; ++k) {
    if (k >= others) sum += portable_exp(log_choose + k * log_hit + (up - k) * log_miss);
    if (k < up) log_choose += portable_log(static_cast<double>(up - k) / (k + 1));
  }
  return std::min(sum, 1.0);
}

double expected_first_timeout(std::uint32_t up, double low, double high) {
  if (up < 1 || !(low <= high) || !(low > -infinity && low < infinity)) {
    throw_invalid_argument("expected_first_timeout: needs up >= 1 and a finite low <= high");
  }
  // Don't compare high - low with infinity: GCC 14 then returns infinity even if both are finite.
  const bool range_overflows = high / 2 - low / 2 > std::numeric_limits<double>::max() / 2;
  if (range_overflows) return low - low / (up + 1.0) + high / (up + 1.0);
  return low + (high - low) / (up + 1.0);
}

}  // namespace distributed::election
