#pragma once
// How a lock passes between clients: who is notified on each release, and who acquires it next.
//
//   hand_over(10, Watch::lock, rng).notifications;          // 45: each release wakes every waiter
//   hand_over(10, Watch::previous, rng).notifications;      // 9: each wakes only the next waiter
//
// If all clients watch the lock, a release wakes all of them and the first request to arrive wins.
// Serving n clients then takes n(n - 1)/2 notifications, and the order is random. If each client
// watches only its predecessor in the queue, n - 1 notifications suffice and the order is FIFO.
//
// Source: P. Hunt et al., "ZooKeeper: Wait-free Coordination for Internet-scale Systems", USENIX
// ATC 2010, section 2.4: simple locks, and locks without the herd effect.

#include <cstdint>
#include <vector>

#include "../random/generator.hpp"

namespace distributed::coordination {

/// What a waiting client watches: the lock itself, or the client ahead of it in the queue.
enum class Watch : std::uint8_t { lock, previous };

struct HandOver {
  /// The clients, in the order in which they got the lock. Client 0 always gets it first.
  std::vector<std::uint32_t> order;
  std::uint64_t notifications = 0;
};

/// Every client gets the lock once. Throws std::out_of_range unless 1 <= clients <= 10,000.
HandOver hand_over(std::uint32_t clients, Watch watch, Generator& rng);

}  // namespace distributed::coordination
