#include "simulation/node_clock.hpp"

#include <cmath>

#include "text/error.hpp"

namespace distributed::simulation {

void NodeClock::check() const {
  if (offset >= 0 && offset <= end_of_time && drift >= -0.5 && drift <= 0.5) return;
  throw_invalid_argument(
      "NodeClock: the offset must be 0 to end_of_time, and the drift -0.5 to 0.5");
}

Time NodeClock::read(Time now) const {
  check();
  const double gain = static_cast<double>(now) * drift;
  if (std::fabs(static_cast<double>(now) + gain) + static_cast<double>(offset) > 9e18) {
    throw_out_of_range("NodeClock: its reading at ", now, " would overflow");
  }
  return offset + (now + static_cast<Time>(gain));
}

Time NodeClock::due(Time now, Time delay) const {
  if (now < 0 || now > end_of_time) throw_out_of_range("NodeClock: there is no instant ", now);
  if (delay <= 0) return now;
  if (delay >= end_of_time) return never;
  // The quotient can be off by a rounding. A node whose timer fired even a microsecond early would
  // find that its deadline hasn't come, and might never look again.
  const Time deadline = read(now) + delay;
  Time at = now + static_cast<Time>(static_cast<double>(delay) / (1 + drift));
  while (read(at - 1) >= deadline) --at;
  while (read(at) < deadline) ++at;
  return at;
}

}  // namespace distributed::simulation
