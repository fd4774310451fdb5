#include "replication/lost_writes.hpp"

#include <cmath>
#include <numbers>

#include "internal/arguments.hpp"
#include "random/distributions.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed::replication {
namespace {

// The Poisson probability of `count`, built up from P(0) = e^-mean. The mean must be below 700, so
// that P(0) does not underflow.
double poisson_from_none(double mean, std::size_t count) {
  double probability = portable_exp(-mean);
  for (std::size_t k = 1; k <= count && probability > 0; ++k) {
    probability *= mean / static_cast<double>(k);
  }
  return probability;
}

// x - log(1 + x). Near 0 the difference would lose its digits, so there it comes from the series.
double log_shortfall(double x) {
  if (std::fabs(x) > 0.01) return x - portable_log1p(x);
  double sum = 0;
  for (int power = 10; power >= 2; --power) sum = 1.0 / power - x * sum;
  return x * x * sum;
}

// The Poisson probability of `count` for a large mean, from Stirling's series and the deviance.
// Neither is a difference of large numbers, so no digits are lost: C. Loader, "Fast and Accurate
// Computation of Binomial Probabilities", 2000.
double poisson_near_mean(double mean, std::size_t count) {
  constexpr std::size_t least = 16;  // the smallest count for which the series is accurate
  if (count < least) {
    return poisson_near_mean(mean, count + 1) * static_cast<double>(count + 1) / mean;
  }
  const double k = static_cast<double>(count), x = (mean - k) / k, z = 1 / (k * k);
  const double stirling =
      (1.0 / 12 - z * (1.0 / 360 - z * (1.0 / 1260 - z * (1.0 / 1680 - z / 1188)))) / k;
  const double deviance = k * log_shortfall(x);
  return portable_exp(-stirling - deviance) / std::sqrt(2 * std::numbers::pi * k);
}

}  // namespace

double expected_lost_writes(double writes_per_second, double lag_seconds) {
  require_nonnegative("lost writes: the rate", writes_per_second);
  require_nonnegative("lost writes: the lag", lag_seconds);
  return writes_per_second * lag_seconds;
}

double none_lost_probability(double writes_per_second, double lag_seconds) {
  return portable_exp(-expected_lost_writes(writes_per_second, lag_seconds));
}

double lost_probability(double writes_per_second, double lag_seconds, std::size_t writes) {
  const double mean = expected_lost_writes(writes_per_second, lag_seconds);
  if (writes > 0) require_nonnegative("lost writes: the product of rate and lag", mean);
  if (mean == infinity) return 0;
  return mean < 700 ? poisson_from_none(mean, writes) : poisson_near_mean(mean, writes);
}

std::vector<std::size_t> losses_of_failovers(const SingleLeader& fresh, double writes_per_second,
                                             Time writing, std::size_t failovers, Generator& rng) {
  require_between("lost writes: the time of writing", writing, 0, simulation::end_of_time);
  // Time is in whole microseconds: with a higher rate all writes would fall into one microsecond,
  // and the loop would never end.
  if (!(writes_per_second > 0 && writes_per_second <= 1e6)) {
    throw_out_of_range("lost writes: the rate is ", writes_per_second,
                       ", must be above 0 and at most a million a second");
  }
  std::vector<std::size_t> losses;
  const Time begin = fresh.now();
  for (std::size_t run = 0; run < failovers; ++run) {
    SingleLeader database = fresh;
    const auto gap = [&] { return simulation::seconds(exponential(rng, writes_per_second)); };
    for (Time at = begin + gap(); at < begin + writing; at += gap()) {
      database.advance_to(at);
      database.write(0);
    }
    database.advance_to(begin + writing);
    database.crash(database.leader());
    const auto failover = database.fail_over();
    const std::size_t lost = failover ? failover->lost_confirmed.size() : 0;
    if (losses.size() <= lost) losses.resize(lost + 1);
    ++losses[lost];
  }
  return losses;
}

}  // namespace distributed::replication
