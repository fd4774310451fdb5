#pragma once
// What happened to the messages, in order of time: the data of a space-time diagram.
//
//   simulation.record(true);                              // tracing is off by default
//   simulation.advance_to(seconds(1), protocol);
//   for (const auto& event : simulation.take_trace()) {   // also clears the trace
//     if (event.what == Happening::lost) mark(event.message.id, event.message.loss);
//   }
//
// A message's events begin with `sent` (or `duplicated`, for a copy) and end with `arrived` or
// `lost`. In between, there is one `delayed` for each time it is delayed.
//
// A loss is recorded when it happens: at sending if the link is already cut, or in flight when the
// link is cut or the message is dropped. A message that is lost at random, or whose receiver is
// down, is recorded when it would have arrived. A message that will be lost at random already has
// Loss::chance in its `sent` event.

#include <cstdint>
#include <vector>

#include "flight.hpp"

namespace distributed::simulation {

/// What happens to a message.
enum class Happening : std::uint8_t { sent, duplicated, delayed, arrived, lost };

template <typename Kind>
struct TraceEvent {
  using What = Happening;
  What what = What::sent;
  Time at = 0;
  /// The message just after the event. For `delayed`, it has the new arrival time.
  Pulse<Kind> message;
};

/// The ids of the messages lost so far, stored as a bitset.
class LostMessages {
 public:
  void add(MessageId message);
  bool contains(MessageId message) const;

 private:
  std::vector<std::uint64_t> bits_;
};

}  // namespace distributed::simulation
