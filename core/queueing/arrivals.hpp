#pragma once
// Request arrival times: a Poisson process, or bursts with the same mean rate.
//
//   Arrivals arrivals({200}, Generator{42});           // Poisson arrivals, 200 a second
//   Arrivals bursty({200, 1, 4}, Generator{42});       // 1000 a second during a burst
//   while (arrivals.next() <= until) arrivals.pop();
//
// In `bursty`, bursts and pauses have random durations, with means of 1 s and 4 s. Bursts make
// queues much longer than Poisson arrivals at the same rate (burst_law.hpp has formulas for both).
// Arrival times are real numbers, and next() rounds them down to a whole microsecond.

#include "../random/generator.hpp"
#include "../simulation/time.hpp"
#include "burst_law.hpp"

namespace distributed::queueing {

using simulation::Time;

class Arrivals {
 public:
  /// The stream starts at `now`, in a burst. Throws std::out_of_range wherever rate_in_burst()
  /// does, for more than 10^9 requests per second, and for less than one request per million
  /// bursts.
  Arrivals(const Bursts& pattern, Generator rng, Time now = 0);

  /// When the next request arrives; `never` if there are no more.
  Time next() const { return next_; }

  /// Consumes the next arrival, so that next() returns the one after it.
  void pop() { draw(); }

  /// Switches to another pattern at `now`, starting in a burst. Throws as the constructor does.
  void change(const Bursts& pattern, Time now);

  const Bursts& pattern() const { return pattern_; }

  /// Whether the next request belongs to a burst that has begun.
  bool in_burst(Time now) const { return static_cast<double>(now) >= burst_began_; }

 private:
  void draw();

  Bursts pattern_;
  double rate_ = 0;  // requests a second in a burst
  Generator rng_;
  double clock_ = 0, burst_began_ = 0, burst_ends_ = 0;  // microseconds
  Time next_ = simulation::never;
};

}  // namespace distributed::queueing
