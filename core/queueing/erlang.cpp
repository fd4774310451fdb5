#include "queueing/erlang.hpp"

#include "internal/arguments.hpp"
#include "order/bisect.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

// c mu - lambda, or 0 if the servers cannot keep up.
double spare_rate(const ServerPool& pool) {
  validate(pool);
  const double all = pool.servers * pool.service_rate;
  return all > pool.arrival_rate ? all - pool.arrival_rate : 0.0;
}

void check_time(double seconds) {
  if (seconds != seconds) throw_out_of_range("servers: the time is ", seconds);
}

// The probability that a request is late only because it waited, in a steady state. `waits` is the
// probability of having to wait, and `spare` is c mu - lambda. It is
// waits * mu (e^(-spare t) - e^(-mu t))/(mu - spare), with the exponential of the lower rate
// factored out to avoid cancellation.
double late_by_waiting(double seconds, double waits, double spare, double mu) {
  const double slower = spare < mu ? spare : mu, apart = (spare < mu ? mu - spare : spare - mu);
  const double between = apart * seconds > 0 ? -portable_expm1(-apart * seconds) / apart : seconds;
  return waits * mu * portable_exp(-slower * seconds) * between;
}

double time_exceeds(double seconds, double waits, double spare, double mu) {
  if (seconds <= 0) return 1;
  if (seconds == infinity) return 0;
  return portable_exp(-mu * seconds) + late_by_waiting(seconds, waits, spare, mu);
}

}  // namespace

const ServerPool& validate(const ServerPool& pool) {
  require_nonnegative("servers: the arrival rate", pool.arrival_rate);
  require_positive("servers: the service rate", pool.service_rate);
  require_positive("servers: their number", pool.servers);
  return pool;
}

double utilisation(const ServerPool& pool) {
  validate(pool);
  const double all = pool.servers * pool.service_rate;
  return all < infinity ? pool.arrival_rate / all
                        : pool.arrival_rate / pool.service_rate / pool.servers;
}

double loss_probability(const ServerPool& pool) {
  validate(pool);
  // 1/B = 1 + c/a (1 + (c - 1)/a (1 + ...)), expanded from the outside in. After a small multiple
  // of sqrt(c) terms, either they are negligible or the sum has overflowed.
  const double offered = pool.arrival_rate / pool.service_rate;
  double sum = 1, term = 1;
  for (double servers = pool.servers; servers > 0 && term > 1e-25 * sum; --servers) {
    term *= servers / offered;
    sum += term;
    if (sum == infinity) return 0;
  }
  return 1 / sum;
}

double wait_probability(const ServerPool& pool) {
  const double busy = utilisation(pool);
  if (busy >= 1) return 1;
  const double lost = loss_probability(pool);
  return lost / (1 - busy * (1 - lost));
}

double mean_wait(const ServerPool& pool) {
  const double spare = spare_rate(pool);
  return spare > 0 ? wait_probability(pool) / spare : infinity;
}

double mean_time(const ServerPool& pool) {
  return mean_wait(pool) + 1 / pool.service_rate;
}

double mean_requests(const ServerPool& pool) {
  const double time = mean_time(pool);
  return time < infinity ? pool.arrival_rate * time : infinity;
}

double wait_exceeds_probability(const ServerPool& pool, double seconds) {
  const double spare = spare_rate(pool);
  check_time(seconds);
  if (seconds < 0 || spare == 0) return 1;
  return wait_probability(pool) * (seconds > 0 ? portable_exp(-spare * seconds) : 1);
}

double time_exceeds_probability(const ServerPool& pool, double seconds) {
  const double spare = spare_rate(pool);
  check_time(seconds);
  return spare > 0 ? time_exceeds(seconds, wait_probability(pool), spare, pool.service_rate) : 1;
}

double time_quantile(const ServerPool& pool, double share) {
  require_share("servers: the share", share);
  const double spare = spare_rate(pool), waits = wait_probability(pool);
  if (spare == 0 || share == 1) return infinity;
  const double mu = pool.service_rate;
  return bisect_beyond(1 / mu, [&](double seconds) {
    if (share >= 0.5) return time_exceeds(seconds, waits, spare, mu) > 1 - share;
    // 1 - share would lose the digits of a small share.
    return -portable_expm1(-mu * seconds) - late_by_waiting(seconds, waits, spare, mu) < share;
  });
}

}  // namespace distributed
