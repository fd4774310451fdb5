#include "clocks/stamped_events.hpp"

#include <algorithm>
#include <utility>

#include "internal/arguments.hpp"
#include "internal/lists.hpp"
#include "order/counter.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

template <typename T>
Order order_of(const T& a, const T& b) {
  return a == b ? Order::equal : a < b ? Order::before : Order::after;
}

}  // namespace

StampedEvents::StampedEvents(const std::vector<Time>& offsets, const BoundedClock& bounds) {
  set_bounds(bounds);
  for (const Time offset : offsets) nodes_.push_back({offset});
}

void StampedEvents::set_bounds(const BoundedClock& bounds) {
  bounds.uncertainty(0);  // throws now, rather than at every later event
  bounds_ = bounds;
}

std::size_t StampedEvents::receive(NodeId node, Time at, std::size_t message) {
  if (message >= events_.size() || events_[message].kind != Event::send) {
    throw_out_of_range("stamped events: event ", message, " sent no message");
  }
  return add({Event::receive, node, at, message});
}

std::size_t StampedEvents::add(Event event) {
  require_index("stamped events: node", event.node, nodes_.size());
  if (!events_.empty() && event.at < events_.back().at) {
    throw_invalid_argument("stamped events: the event at ", event.at,
                           " µs comes before the last one, at ", events_.back().at, " µs");
  }
  Node& node = nodes_[event.node];
  event.wall = event.at;
  count_up(event.wall, "stamped events: the clock", node.offset);
  event.bounded = bounds_.read(event.wall, event.at > 0 ? event.at : 0);
  // Like a Spanner leader, assign a timestamp above every one that the node has seen.
  Time heard =
      (std::max)(node.latest, event.sent ? events_[*event.sent].bounded.latest : node.latest);
  event.bounded.latest =
      (std::max)(event.bounded.latest, count_up(heard, "stamped events: the stamp"));
  if (event.sent) {
    const Event& message = events_[*event.sent];
    event.lamport = node.lamport.receive(message.lamport);
    event.hybrid = node.hybrid.receive(message.hybrid, event.wall);
    node.vector.merge(message.vector);
  } else {
    event.lamport = node.lamport.tick();
    event.hybrid = node.hybrid.tick(event.wall);
  }
  node.vector.increment(event.node);
  event.vector = node.vector;
  node.latest = event.bounded.latest;
  events_.push_back(std::move(event));
  return events_.size() - 1;
}

Order StampedEvents::compare(Stamp stamp, std::size_t a, std::size_t b) const {
  const Event &first = events_.at(a), &second = events_.at(b);
  switch (stamp) {
    case Stamp::wall:
      return order_of(first.wall, second.wall);
    case Stamp::lamport:
      return order_of(first.lamport, second.lamport);
    case Stamp::vector:
      return distributed::compare(first.vector, second.vector);
    case Stamp::hybrid:
      return order_of(first.hybrid, second.hybrid);
    case Stamp::bounded:
      break;
  }
  if (a == b) return Order::equal;
  if (first.bounded.surely_before(second.bounded)) return Order::before;
  return second.bounded.surely_before(first.bounded) ? Order::after : Order::concurrent;
}

std::vector<std::size_t> StampedEvents::writes() const {
  const auto is_write = [this](std::size_t i) { return events_[i].kind == Event::write; };
  return indexes_where<std::size_t>(events_.size(), is_write);
}

std::optional<std::size_t> StampedEvents::last_of(Stamp stamp,
                                                  const std::vector<std::size_t>& writes) const {
  // Whether write `a` beats write `b`, which was made later.
  const auto wins = [&](std::size_t a, std::size_t b) {
    const Order order = stamp == Stamp::bounded
                            ? order_of(events_[a].bounded.latest, events_[b].bounded.latest)
                            : compare(stamp, a, b);
    if (order == Order::before || order == Order::after) return order == Order::after;
    return events_[a].node > events_[b].node;
  };
  std::optional<std::size_t> last;
  for (const std::size_t write : writes) {
    if (write >= events_.size()) throw_out_of_range("stamped events: there is no event ", write);
    if (!(last && wins(*last, write))) last = write;
  }
  return last;
}

std::vector<std::size_t> StampedEvents::kept(Stamp stamp,
                                             const std::vector<std::size_t>& writes) const {
  std::vector<std::size_t> kept;
  if (stamp != Stamp::vector) {
    if (const auto last = last_of(stamp, writes)) kept.push_back(*last);
    return kept;
  }
  for (const std::size_t write : writes) {
    const bool replaced = std::any_of(writes.begin(), writes.end(), [&](std::size_t other) {
      return happened_before(write, other);
    });
    if (!replaced) kept.push_back(write);
  }
  return kept;
}

// Commit wait lasts as long as the write's interval is wide, normally twice the uncertainty. By
// then, the earliest time that the writer's clock allows has reached the write's timestamp.
simulation::Time StampedEvents::done(Stamp stamp, std::size_t write) const {
  const Event& event = events_.at(write);
  if (stamp != Stamp::bounded) return event.at;
  const auto [earliest, latest] = event.bounded;
  if (earliest < 0 && latest > simulation::never + earliest)
    throw_out_of_range("stamped events: write ", write, " waits for 2^63 µs or more");
  Time at = event.at;
  return count_up(at, "stamped events: the time", latest - earliest);
}

std::vector<std::size_t> StampedEvents::lost_writes(Stamp stamp) const {
  const std::vector<std::size_t> all = writes(), stay = kept(stamp, all);
  std::vector<std::size_t> lost;
  for (const std::size_t write : all) {
    const bool last = std::all_of(stay.begin(), stay.end(), [&](std::size_t other) {
      return done(stamp, other) < events_[write].at;
    });
    if (last && !contains(stay, write)) lost.push_back(write);
  }
  return lost;
}

}  // namespace distributed
