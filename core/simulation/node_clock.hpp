#pragma once
// A node's own clock, which may be ahead of the simulation's, and may run fast or slow.
//
//   const NodeClock clock{.offset = seconds(1), .drift = 0.25};
//   clock.read(seconds(4));                  // 6 s
//   clock.due(seconds(4), seconds(5));       // 8 s: by then, it has counted five more seconds

#include "time.hpp"

namespace distributed::simulation {

struct NodeClock {
  Time offset = 0;   ///< what it reads at time 0; from 0 to end_of_time
  double drift = 0;  ///< the seconds that it gains per second; from -0.5 to 0.5

  /// Throws std::invalid_argument if a member is out of range.
  void check() const;

  /// What the clock reads at an instant from 0 to end_of_time.
  Time read(Time now) const;

  /// The first instant at which it has counted `delay` since `now`. That is `now` for a negative
  /// delay, and `never` for one of end_of_time or more.
  Time due(Time now, Time delay) const;
};

}  // namespace distributed::simulation
