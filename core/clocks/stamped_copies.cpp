#include "clocks/stamped_copies.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "internal/lists.hpp"
#include "text/error.hpp"

namespace distributed {

using simulation::Latency, simulation::Network, simulation::Time;

StampedCopies::StampedCopies(const std::vector<Time>& offsets, Generator rng,
                             const BoundedClock& bounds)
    : Cluster(Network(offsets.size(), Latency::constant(message_time)), rng),
      events_(offsets),
      known_(offsets.size()) {
  set_clocks(offsets, bounds);
}

void StampedCopies::set_clocks(const std::vector<Time>& offsets, const BoundedClock& bounds) {
  if (offsets.size() > known_.size())
    throw_out_of_range("stamped copies: there are too many offsets");
  // A timestamp that overflowed would throw in the middle of advance_to(), and lose a message.
  constexpr Time most = simulation::end_of_time;
  const auto is_too_far = [](Time offset) { return offset < -most || offset > most; };
  if (std::any_of(offsets.begin(), offsets.end(), is_too_far) ||
      bounds.uncertainty(std::clamp<Time>(bounds.poll_interval, 1, most) - 1) > most / 2) {
    throw_out_of_range("stamped copies: an offset exceeds 2^61 µs, or the uncertainty 2^60 µs");
  }
  for (NodeId node = 0; node < offsets.size(); ++node) events_.set_offset(node, offsets[node]);
  events_.set_bounds(bounds);
}

std::size_t StampedCopies::write(NodeId node, bool broadcast) {
  const std::size_t event = events_.write(node, now());
  insert_once(known_[node], event);
  const auto is_other = [node](NodeId other) { return other != node; };
  if (broadcast) send(node, indexes_where(known_.size(), is_other));
  return event;
}

void StampedCopies::send(NodeId from, const std::vector<NodeId>& to) {
  for (const NodeId other : to) require_index("stamped copies: node", other, known_.size());
  const std::size_t event = events_.send(from, now());
  for (const NodeId other : to) {
    simulation_.send(from, other, {CopyMessage::Kind::value, event, known_[from]});
  }
}

void StampedCopies::receive(NodeId, NodeId to, const CopyMessage& message) {
  events_.receive(to, now(), message.sent);
  for (const std::size_t write : message.writes) insert_once(known_[to], write);
}

Time StampedCopies::next_event() const {
  Time next = simulation_.next_event();
  if (!writers_wait_) return next;
  for (const std::size_t write : events_.writes()) {
    const Time done = events_.done(Stamp::bounded, write);
    if (done > now()) next = (std::min)(next, done);
  }
  return next;
}

}  // namespace distributed
