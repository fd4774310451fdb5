#pragma once
// Translates between a protocol's messages and the run's, and injects faults into them.
//
//   const RunMapping mapping{.first = 1, .origin = start_time};
//   inject_fault(raft, mapping.id(message.number), Fault::delay, {seconds(2), seconds(0.3)});
//
// A protocol is any type with drop(), delay() and duplicate(), as in core's simulation/cluster.hpp.

#include "simulation/trace.hpp"
#include "stage/model/model.hpp"
#include "stage/model/record.hpp"

namespace microsims {

/// Maps a protocol's message ids and times to the run's.
struct RunMapping {
  MessageNumber first = 1;    // the run's number for the protocol's message 1
  Microseconds origin = 0us;  // the run time at which the protocol's clock was 0
  int slow_motion = 1;        // run microseconds per protocol microsecond

  MessageNumber number(distributed::simulation::MessageId id) const {
    return first + static_cast<MessageNumber>(id - 1);
  }
  distributed::simulation::MessageId id(MessageNumber number) const { return number - first + 1; }
  Microseconds at(distributed::simulation::Time time) const {
    return origin + Microseconds{time * slow_motion};
  }
};

/// The timing of injected faults, in protocol time: how much later a delayed message arrives
/// (`delayed`), and how far a duplicate trails its original (`copied`).
struct FaultDelays {
  distributed::simulation::Time delayed, copied;
};

template <typename Protocol>
void inject_fault(Protocol& protocol, distributed::simulation::MessageId message, Fault fault,
                  const FaultDelays& timing) {
  if (fault == Fault::drop) protocol.drop(message);
  if (fault == Fault::delay) protocol.delay(message, timing.delayed);
  if (fault == Fault::duplicate) protocol.duplicate(message, timing.copied);
}

}  // namespace microsims
