#include "lag/lindley.hpp"

#include <algorithm>
#include <cstddef>
#include <string>

#include "internal/arguments.hpp"
#include "random/distributions.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed {

std::vector<double> lindley_waits(const std::vector<double>& gaps,
                                  const std::vector<double>& services) {
  if (gaps.size() != services.size()) {
    throw_invalid_argument("lindley_waits: there are ", gaps.size(), " gaps and ", services.size(),
                           " services; their numbers must be equal");
  }
  bool endless = false;
  for (std::size_t k = 0; k < gaps.size(); endless |= services[k++] == infinity) {
    if ((k == 0 || gaps[k] >= 0) && services[k] >= 0 && !(endless && gaps[k] == infinity)) continue;
    throw_invalid_argument("lindley_waits: a gap of ", gaps[k], " and a service of ", services[k],
                           " must be at least 0, and gaps after an infinite service finite");
  }
  std::vector<double> waits(gaps.size());
  for (std::size_t k = 1; k < waits.size(); ++k) {
    waits[k] = std::max(0.0, waits[k - 1] + services[k - 1] - gaps[k]);
  }
  return waits;
}

double simulated_mean_lag(const ApplyLoad& load, std::size_t writes, Generator& rng) {
  require_positive("simulated_mean_lag: the commit rate", validate(load).commit_rate);
  if (writes == 0) throw_invalid_argument("simulated_mean_lag: there must be a write");
  std::vector<double> gaps, services;
  double sum = 0;
  for (std::size_t i = 0; i < writes; ++i) {
    gaps.push_back(exponential(rng, load.commit_rate));
    services.push_back(exponential(rng, load.apply_rate));
    sum += services.back();
  }
  for (const double wait : lindley_waits(gaps, services)) sum += wait;
  return sum / static_cast<double>(writes);
}

}  // namespace distributed
