#include "queueing/arrivals.hpp"

#include "random/distributions.hpp"
#include "text/error.hpp"

namespace distributed::queueing {
namespace {

constexpr double million = 1e6;

}  // namespace

Arrivals::Arrivals(const Bursts& pattern, Generator rng, Time now) : rng_(rng) {
  change(pattern, now);
}

void Arrivals::change(const Bursts& pattern, Time now) {
  const double rate = rate_in_burst(pattern);
  // Above the upper limit, practically all requests would fall into one microsecond, and the
  // caller's loop would never end. Below the lower limit, draw() would skip too many empty bursts
  // to find the next request.
  const double each = pattern.seconds_off > 0 ? rate * pattern.seconds_on : 1;
  if (rate > 1e9 || (rate > 0 && each < 1e-6)) {
    throw_out_of_range("arrivals: ", rate, " a second in bursts of ", pattern.seconds_on,
                       " s: must be at most 10^9, and at least one in a million bursts");
  }
  rate_ = rate;
  pattern_ = pattern;
  clock_ = burst_began_ = burst_ends_ = static_cast<double>(now);
  if (pattern.seconds_off > 0) burst_ends_ += million * exponential(rng_, 1 / pattern.seconds_on);
  draw();
}

void Arrivals::draw() {
  if (pattern_.mean_rate == 0) {
    next_ = simulation::never;
    return;
  }
  clock_ += million * exponential(rng_, rate_);
  while (pattern_.seconds_off > 0 && clock_ > burst_ends_) {
    // The arrival fell after the end of the burst. Poisson arrivals are memoryless, so draw it
    // again after the pause.
    burst_began_ = burst_ends_ + million * exponential(rng_, 1 / pattern_.seconds_off);
    burst_ends_ = burst_began_ + million * exponential(rng_, 1 / pattern_.seconds_on);
    clock_ = burst_began_ + million * exponential(rng_, rate_);
  }
  next_ = clock_ < static_cast<double>(simulation::end_of_time) ? static_cast<Time>(clock_)
                                                                : simulation::never;
}

}  // namespace distributed::queueing
