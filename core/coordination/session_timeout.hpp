#pragma once
// The tradeoff in choosing a session timeout. A short one expires the sessions of workers that only
// paused, and a long one leaves locks held by workers that have crashed.
//
//   const SessionTimeout timeout{.timeout = 4, .keep_alive = 1};     // seconds
//   timeout.ended_for_nothing(2);                // 0.176 of pauses (mean 2 s) expire the session
//   timeout.without_owner();                     // 3.5 s from a crash until the session expires
//
// Pause lengths are exponentially distributed, and a pause can start anywhere between keep-alives.
//
// Tested against the simulated service (lock_service.hpp). By default, ZooKeeper allows timeouts of
// 2 to 20 ticks. A tick is 3 s by default and 2 s in the sample configuration.

namespace distributed::coordination {

struct SessionTimeout {
  double timeout = 4;
  double keep_alive = 1;  ///< seconds between keep-alives; at most `timeout`

  /// The share of pauses that expire the session of a worker that is still alive. `mean_pause` is
  /// in seconds. Throws std::out_of_range unless 0 < keep_alive <= timeout and mean_pause > 0.
  double ended_for_nothing(double mean_pause) const;

  /// How long a crashed worker keeps its lock, on average, in seconds. Throws as above.
  double without_owner() const;
};

}  // namespace distributed::coordination
