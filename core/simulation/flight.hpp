#pragma once
// A message in flight: its sender and receiver, and when it arrives or why it was lost.
//
//   for (const auto& pulse : simulation.in_flight()) {
//     draw(pulse.kind, pulse.from, pulse.to, pulse.progress(simulation.now()), pulse.lost());
//   }
//   if (simulation.delay(17, seconds(1)) == Disturbance::arrived) { ... }     // too late
//
//        sent_at          delayed        arrives_at         A delayed message goes on from where it
//   from ---o------ fast -----o--- slow ------o---> to      is, more slowly: it never jumps back.

#include <cstdint>

#include "network.hpp"
#include "time.hpp"

namespace distributed::simulation {

/// Messages are numbered in the order of sending, from 1, lost ones included; 0 means no message.
using MessageId = std::uint64_t;

/// Why a message was lost.
enum class Loss : std::uint8_t {
  none,
  cut,            ///< its link was cut when it was sent, or while it was in flight
  chance,         ///< the link loses some messages at random
  receiver_down,  ///< the receiver was down when it arrived
  dropped,        ///< dropped on purpose: Simulation::drop
  sender_down,    ///< the sender crashed before it had left: Simulation::lose_unsent
};

/// The result of dropping, delaying or duplicating a message.
enum class Disturbance : std::uint8_t {
  done,
  unknown,  ///< no message has this number
  arrived,  ///< it has arrived already
  lost,     ///< it has been lost, or is going to be
};

/// The order in which a node that resumes handles what piled up during its pause. A real event loop
/// may use any of these. Messages keep their order among themselves, and so do timers.
enum class Backlog : std::uint8_t { in_order, messages_first, timers_first };

struct Flight {
  MessageId id = 0;
  MessageId copy_of = 0;  ///< the original if this is a duplicate; otherwise 0
  NodeId from = 0;
  NodeId to = 0;
  Time sent_at = 0;
  Time arrives_at = 0;  ///< for a lost message, when it would have arrived
  /// When the message was lost: when its link was cut, when it was dropped, or when it was sent
  /// over a cut link; `arrives_at` if it was lost at random or its receiver was down; `never` if
  /// not lost.
  Time lost_at = never;
  Loss loss = Loss::none;  ///< why it was lost; restoring the link doesn't undo a loss

  // When the message was last delayed, and its progress() at that time. Both 0 if it never was.
  Time slow_since = 0;
  double slow_from = 0;

  /// Whether it will not arrive.
  bool lost() const { return loss != Loss::none; }

  /// The fraction of the trip completed at `now`: 0 at the sender, 1 at the receiver. It keeps
  /// growing for a lost message, so use progress(lost_at) to find where it was lost.
  double progress(Time now) const;

  // Called by the engine.
  void slow_down(Time now, Time new_arrival);
  void lose(Time now, Loss why) {
    loss = why;
    lost_at = now;
  }
};

/// A message in flight, together with its protocol-specific kind.
template <typename Kind>
struct Pulse : Flight {
  Kind kind{};
};

}  // namespace distributed::simulation
