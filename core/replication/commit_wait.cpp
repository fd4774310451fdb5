#include "replication/commit_wait.hpp"

#include "internal/arguments.hpp"
#include "random/distributions.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed::replication {

namespace {

void check_clocks(double uncertainty, double wait) {
  require_nonnegative("commit wait: the uncertainty", uncertainty);
  require_at_least("commit wait: the wait", wait, 0);
}

}  // namespace

double misordered_by_law(double uncertainty, double wait) {
  check_clocks(uncertainty, wait);
  if (uncertainty == 0) return 0;
  const double left = 2 - wait / uncertainty;
  return left > 0 ? left * left / 8 : 0;
}

double misordered(double uncertainty, double wait, int trials, Generator& rng) {
  check_clocks(uncertainty, wait);
  if (trials < 1) throw_invalid_argument("commit wait: there must be a pair of writes");
  const auto error = [&] { return uniform_between(rng, -uncertainty, uncertainty); };
  int wrong = 0;
  for (int i = 0; i < trials; ++i) {
    const double first = error(), second = wait + error();
    wrong += second < first;
  }
  return double(wrong) / trials;
}

}  // namespace distributed::replication
