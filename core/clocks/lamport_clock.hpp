#pragma once
// A Lamport clock: it counts events, and a message moves the receiver's clock past the sender's.
//
//   LamportClock a, b;
//   a.tick();                          // 1: a message leaves
//   b.receive(a.now());                // 2: it arrives
//
// If one event can have caused another, its stamp is smaller. The reverse is not true: of two
// concurrent events, either can have the smaller stamp.
//
// Source: L. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System",
// Communications of the ACM 21(7), 1978, rules IR1 and IR2.

#include <algorithm>
#include <cstdint>

#include "../order/counter.hpp"

namespace distributed {

class LamportClock {
 public:
  /// The stamp of the last event; 0 before the first.
  std::uint64_t now() const { return now_; }

  /// Advances the clock for a local event or a send, and returns that event's timestamp.
  std::uint64_t tick() { return receive(0); }

  /// Advances the clock past `stamp`, the timestamp of a received message, and returns the
  /// timestamp of the receive event. Like tick(), throws std::out_of_range on overflow.
  std::uint64_t receive(std::uint64_t stamp) {
    stamp = (std::max)(now_, stamp);
    return now_ = count_up(stamp, "Lamport clock: the stamp");
  }

 private:
  std::uint64_t now_ = 0;
};

}  // namespace distributed
