#include "clocks/bounded_clock.hpp"

#include <cmath>

#include "internal/arguments.hpp"
#include "order/counter.hpp"
#include "text/error.hpp"

namespace distributed {

using simulation::Time;

Time BoundedClock::uncertainty(Time since_first_poll) const {
  require_at_least("bounded clock: the time since the first poll", since_first_poll, 0);
  // A negative bound would give an interval that ends before it begins.
  if (base < 0 || !(drift >= 0) || poll_interval < 0)
    throw_out_of_range("bounded clock: base, drift and poll_interval must be at least 0");
  const Time since_poll = poll_interval > 0 ? since_first_poll % poll_interval : 0;
  const double drifted = drift * static_cast<double>(since_poll);
  if (!(drifted < 0x1p63)) {
    throw_out_of_range("bounded clock: it drifts by ", drifted, " µs, must be less than 2^63");
  }
  Time sum = base;
  return count_up(sum, "bounded clock: the uncertainty", std::llround(drifted));
}

TimeInterval BoundedClock::read(Time shown, Time since_first_poll) const {
  const Time by = uncertainty(since_first_poll);
  Time earliest = shown, latest = shown;
  const char* const name = "bounded clock: the time";
  return {count_up(earliest, name, -by), count_up(latest, name, by)};
}

}  // namespace distributed
