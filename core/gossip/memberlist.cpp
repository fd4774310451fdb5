#include "gossip/memberlist.hpp"

#include <algorithm>
#include <bit>
#include <cmath>

#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed::gossip {
namespace {

// Truncates to three decimals. The factor protects exact thousandths that rounding left a few bits
// too small. A larger margin would round up the logarithm of 999,999,999.
double cut_to_thousandths(double value) {
  if (value > 1e12) return value;  // the margin would exceed a thousandth
  return std::floor(value * 1000.0 * (1 + 1e-15)) / 1000.0;
}

double checked_time(double value) {
  if (!std::isnan(value)) return value;
  throw_invalid_argument(
      "memberlist: times must be numbers, and infinite ones must not cancel out");
}

}  // namespace

std::uint32_t retransmit_limit(std::uint32_t multiplier, std::uint32_t nodes) {
  std::uint64_t scale = 0;
  for (std::uint64_t power = 1; power < std::uint64_t{nodes} + 1; power *= 10) ++scale;
  return static_cast<std::uint32_t>(std::min<std::uint64_t>(multiplier * scale, UINT32_MAX));
}

double suspicion_timeout(std::uint32_t multiplier, std::uint32_t nodes, double interval) {
  const double ln10 = portable_log(10.0);
  const double scale =
      std::max(1.0, portable_log(std::max(1.0, static_cast<double>(nodes))) / ln10);
  return checked_time(multiplier * cut_to_thousandths(scale) * interval);
}

double remaining_suspicion(std::uint32_t confirmations, std::uint32_t expected, double elapsed,
                           double shortest, double longest) {
  for (const double time : {elapsed, shortest, longest}) checked_time(time);
  if (expected == 0) return checked_time(shortest - elapsed);
  const double share = portable_log(confirmations + 1.0) / portable_log(expected + 1.0);
  const double timeout = cut_to_thousandths(longest - share * (longest - shortest));
  return checked_time(std::max(timeout, shortest) - elapsed);
}

double push_pull_scale(double interval, std::uint32_t nodes) {
  checked_time(interval);
  if (nodes <= 32) return interval;
  // ceil(log2 n) - log2 32 + 1.
  return interval * (std::bit_width(nodes - 1) - 4.0);
}

}  // namespace distributed::gossip
