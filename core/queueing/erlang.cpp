#include "queueing/erlang.hpp"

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

// The probability that the response time exceeds `seconds`, in a steady state. `waits` is the
// probability of having to wait, and `spare` is c mu - lambda.
double time_exceeds(double seconds, double waits, double spare, double mu) {
  if (seconds <= 0) return 1;
  if (seconds == infinity) return 0;
  // The first term is the probability that service alone takes too long. The second covers requests
  // that are late only because they waited: waits * mu (e^(-spare t) - e^(-mu t))/(mu - spare). The
  // exponential with the lower rate is factored out to avoid cancellation.
  const double slower = spare < mu ? spare : mu, apart = (spare < mu ? mu - spare : spare - mu);
  const double between = apart * seconds > 0 ? -portable_expm1(-apart * seconds) / apart : seconds;
  return portable_exp(-mu * seconds) + waits * mu * portable_exp(-slower * seconds) * between;
}

}  // namespace

const ServerPool& validate(const ServerPool& pool) {
  const bool rates = pool.arrival_rate >= 0 && pool.arrival_rate < infinity &&
                     pool.service_rate > 0 && pool.service_rate < infinity;
  if (!rates || pool.servers < 1) {
    throw_out_of_range("servers: ", pool.servers, " serve ", pool.service_rate, " each of ",
                       pool.arrival_rate,
                       " a second; there must be a server, a rate of service above 0, and no "
                       "negative rate of requests");
  }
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
  if (!(share >= 0 && share <= 1)) {
    throw_out_of_range("servers: the share is ", share, ", must be 0 to 1");
  }
  const double spare = spare_rate(pool), waits = wait_probability(pool);
  if (spare == 0 || share == 1) return infinity;
  return bisect_beyond(1 / pool.service_rate, [&](double seconds) {
    return time_exceeds(seconds, waits, spare, pool.service_rate) > 1 - share;
  });
}

}  // namespace distributed
