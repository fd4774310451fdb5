#pragma once
// The requests that a sender is still waiting for, each with one timer to resend it.
//
//   retries.add(7);
//   retries.set_timer(simulation, client, 7, milliseconds(500));   // replaces its earlier timer
//   if (retries.take_due(7, now)) resend(7);                       // in timer(client, 7)
//   retries.finish(7);                                             // the answer has arrived

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "../simulation/network.hpp"
#include "../simulation/time.hpp"

namespace distributed::replication {

/// The instant that is `delay` after `now`, or `never` if that is too far off. A negative delay
/// counts as 0.
constexpr simulation::Time deadline(simulation::Time now, simulation::Time delay) {
  if (delay <= 0) return now;
  return now < simulation::never - delay ? now + delay : simulation::never;
}

class Retries {
 public:
  /// No effect if the request is pending already.
  void add(std::uint32_t id);
  /// No effect if the request isn't pending.
  void finish(std::uint32_t id);

  bool is_pending(std::uint32_t id) const;
  /// In ascending order.
  const std::vector<std::uint32_t>& pending() const { return pending_; }

  /// Sets a timer on the clock of `node`, with the token `tag | id`. No effect if the request isn't
  /// pending.
  template <typename Simulation>
  void set_timer(Simulation& simulation, simulation::NodeId node, std::uint32_t id,
                 simulation::Time delay, std::uint64_t tag = 0) {
    if (!is_pending(id)) return;
    simulation::Time& due = due_[place_of(id)];
    // At time 0, set_clock() can still make a timer fire a third sooner. Its time can't tell it from
    // one that it has replaced then, so that one is canceled.
    const bool may_move = simulation.now() == 0;
    if (may_move && due != simulation::never) simulation.cancel_timer(node, tag | id);
    simulation.set_timer(node, delay, tag | id);
    due = simulation.timer_due(node, delay);
    if (may_move && due != simulation::never) due = (std::min)(due, delay / 3 * 2 - 1);
  }

  /// Whether the request's current timer is due by now, and not just one that it has replaced. If
  /// so, the request has no timer afterward. False for an id that was never added. Call it when the
  /// timer fires, with the simulation's now().
  bool take_due(std::uint32_t id, simulation::Time now);

 private:
  // Where the id is in `pending_`, or belongs.
  std::size_t place_of(std::uint32_t id) const;

  std::vector<std::uint32_t> pending_;
  std::vector<simulation::Time> due_;  // for each of `pending_`; `never` without a timer
};

}  // namespace distributed::replication
