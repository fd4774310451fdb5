#include "lag/apply_queue_law.hpp"

#include <string>

#include "internal/arguments.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

// mu - lambda, or 0 if the follower cannot keep up.
double spare_rate(const ApplyLoad& load) {
  validate(load);
  return load.apply_rate > load.commit_rate ? load.apply_rate - load.commit_rate : 0.0;
}

}  // namespace

const ApplyLoad& validate(const ApplyLoad& load) {
  require_nonnegative("apply queue: the commit rate", load.commit_rate);
  require_positive("apply queue: the apply rate", load.apply_rate);
  return load;
}

double utilisation(const ApplyLoad& load) {
  validate(load);
  return load.commit_rate / load.apply_rate;
}

double lag_exceeds_probability(const ApplyLoad& load, double seconds) {
  const double spare = spare_rate(load);
  if (seconds != seconds) throw_out_of_range("apply queue: the time is ", seconds);
  return seconds > 0 && spare > 0 ? portable_exp(-spare * seconds) : 1.0;
}

double mean_lag(const ApplyLoad& load) {
  const double spare = spare_rate(load);
  return spare > 0 ? 1 / spare : infinity;
}

double lag_quantile(const ApplyLoad& load, double share) {
  require_share("apply queue: the share", share);
  const double spare = spare_rate(load);
  if (spare == 0 || share == 1) return infinity;
  return -portable_log1p(-share) / spare;
}

double mean_backlog(const ApplyLoad& load) {
  const double spare = spare_rate(load);
  return spare > 0 ? load.commit_rate / spare : infinity;
}

double drain_time(const ApplyLoad& load, double backlog) {
  require_at_least("apply queue: the backlog", backlog, 0);
  const double spare = spare_rate(load);
  return spare > 0 ? backlog / spare : infinity;
}

}  // namespace distributed
