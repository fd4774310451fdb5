#include "queueing/burst_law.hpp"

#include <cmath>

#include "internal/arguments.hpp"
#include "random/elementary.hpp"

namespace distributed {
namespace {

bool finite(double value) {
  return value >= 0 && value < infinity;
}

}  // namespace

double rate_in_burst(const Bursts& bursts) {
  require_nonnegative("bursts: the mean rate", bursts.mean_rate);
  require_positive("bursts: the time on", bursts.seconds_on);
  require_nonnegative("bursts: the time off", bursts.seconds_off);
  double rate = bursts.mean_rate * (bursts.seconds_on + bursts.seconds_off) / bursts.seconds_on;
  if (!finite(rate)) rate = bursts.mean_rate * (1 + bursts.seconds_off / bursts.seconds_on);
  require_nonnegative("bursts: the rate within a burst", rate);
  return rate;
}

double busy_at_arrival(const Bursts& bursts, double service_rate) {
  const double x = 1 / mean_time_of_bursts(bursts, service_rate), rate = rate_in_burst(bursts);
  // A(x) as a ratio of sums of nonnegative terms, which avoids cancellation.
  const double off = bursts.seconds_off, comes = rate * (1 + x * off);
  const double all = comes + x * (1 + x * off + off / bursts.seconds_on);
  return x == 0 ? 1 : finite(all) ? comes / all : rate / (rate + x);
}

double mean_time_of_bursts(const Bursts& bursts, double service_rate) {
  const double peak = rate_in_burst(bursts);
  require_positive("bursts: the service rate", service_rate);
  const double spare = service_rate - bursts.mean_rate;
  if (spare <= 0) return infinity;
  // Substituting x = mu (1 - s) in s = A(x) and dividing out the root s = 1 leaves t x^2 + b x =
  // spare, where 1/t = 1/seconds_on + 1/seconds_off. The result is 1/x, in whichever form avoids
  // subtracting nearly equal numbers.
  const double t = bursts.seconds_off / (1 + bursts.seconds_off / bursts.seconds_on);
  const double b = 1 + bursts.mean_rate * bursts.seconds_off - service_rate * t;
  const double root = std::sqrt(b * b + 4 * t * spare);
  // If that overflows, bursts are so long that each is a steady state of its own.
  if (!finite(root)) return peak < service_rate ? 1 / (service_rate - peak) : b / spare;
  return b > 0 ? (b + root) / 2 / spare : 2 * t / (root - b);
}

double time_quantile_of_bursts(const Bursts& bursts, double service_rate, double share) {
  require_share("bursts: the share", share);
  const double mean = mean_time_of_bursts(bursts, service_rate);
  return share < 1 && mean < infinity ? -portable_log1p(-share) * mean : infinity;
}

}  // namespace distributed
