#pragma once
// A hybrid logical clock. Its timestamps stay as close to real time as the nodes' physical clocks
// do, and they always respect causal order.
//
//   HybridClock fast, slow;                             // machines whose clocks show 100 and 80
//   const HybridStamp sent = fast.tick(100);            // {100, 0}
//   slow.receive(sent, 80);                             // {100, 1}: after `sent`, though 80 < 100
//   slow.tick(101);                                     // {101, 0}: the slow clock has passed 100
//
// A stamp is the latest time that the node has heard of, and a count of events at that time. It is
// never below the node's own clock, and ahead of it by at most the largest difference between two
// clocks. CockroachDB and MongoDB order their transactions by such stamps.
//
// Source: S. Kulkarni, M. Demirbas, D. Madappa, B. Avva, M. Leone, "Logical Physical Clocks",
// OPODIS 2014, figure 5.

#include <compare>
#include <cstdint>

#include "../simulation/time.hpp"

namespace distributed {

struct HybridStamp {
  simulation::Time time = 0;
  std::uint32_t count = 0;

  // NOLINTNEXTLINE(modernize-use-nullptr): the check mistakes the generated `<=> 0` for a pointer
  friend auto operator<=>(const HybridStamp&, const HybridStamp&) = default;
};

class HybridClock {
 public:
  /// The stamp of the last event; {0, 0} before the first.
  const HybridStamp& now() const { return now_; }

  /// Advances the clock for a local event or a send, and returns that event's timestamp. `clock` is
  /// the reading of the node's physical clock.
  HybridStamp tick(simulation::Time clock);

  /// Advances the clock past `stamp`, the timestamp of a received message, and returns the
  /// timestamp of the receive event. In both tick() and receive(), a count that overflows adds one
  /// microsecond to the time. Both throw std::out_of_range if the timestamp would overflow.
  HybridStamp receive(const HybridStamp& stamp, simulation::Time clock);

 private:
  HybridStamp now_;
};

}  // namespace distributed
