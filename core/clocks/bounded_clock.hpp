#pragma once
// A clock with bounded uncertainty, like Spanner's TrueTime. Instead of an instant, it returns an
// interval that contains the true time, provided that the drift stays within the assumed bound.
//
//   const BoundedClock clock;                           // with Spanner's figures of 2012
//   clock.uncertainty(0);                               // 1 ms: just after a time-master poll
//   clock.uncertainty(seconds(30) - 1);                 // 7 ms: just before the next poll
//   clock.read(seconds(100), seconds(15));              // between 99.996 and 100.004 s
//
//   uncertainty    /|  /|  /|      grows at the drift rate assumed for the local clock, and
//                 / | / | / |      falls back to `base` at each poll
//   base         /  |/  |/  |
//                ---+---+---+--> time since the first poll
//
// A write with timestamp `latest` is in the past on every node once `earliest` has passed that
// timestamp. If the writer waits until then (commit wait), every write that starts afterward gets a
// later timestamp. replication/commit_wait.hpp computes how often the order is wrong otherwise.
//
// Source: J. C. Corbett et al., "Spanner: Google's Globally-Distributed Database", OSDI 2012,
// section 3: polls every 30 s, a drift of 200 µs per second, and 1 ms for the communication with
// the masters.

#include "../simulation/time.hpp"

namespace distributed {

/// The true time is neither before `earliest` nor after `latest`.
struct TimeInterval {
  simulation::Time earliest = 0, latest = 0;

  /// Whether this interval ends before the other one begins.
  bool surely_before(const TimeInterval& other) const { return latest < other.earliest; }

  friend bool operator==(const TimeInterval&, const TimeInterval&) = default;
};

struct BoundedClock {
  simulation::Time poll_interval = simulation::seconds(30);
  double drift = 200e-6;  ///< the assumed worst-case drift, in seconds per second
  simulation::Time base = simulation::milliseconds(1);

  /// How far the clock may be off. Throws std::out_of_range if the time since the first poll, or
  /// any of the members above, is negative.
  simulation::Time uncertainty(simulation::Time since_first_poll) const;

  /// The interval returned when the local clock reads `shown`. Both read() and uncertainty() throw
  /// std::out_of_range if the result does not fit in a Time.
  TimeInterval read(simulation::Time shown, simulation::Time since_first_poll) const;
};

}  // namespace distributed
