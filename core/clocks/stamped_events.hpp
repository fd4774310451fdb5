#pragma once
// Events on nodes with skewed clocks, each timestamped by five kinds of clock, so that you can
// compare how the clocks order the events and which write wins under each.
//
//   StampedEvents events({0, milliseconds(-50)});       // node 1's clock is 50 ms behind
//   const auto first = events.write(0, milliseconds(100));
//   const auto later = events.write(1, milliseconds(120));
//   events.last_write(Stamp::wall);                     // first: the later write is gone
//   events.compare(Stamp::vector, first, later);        // Order::concurrent
//
//   node 0  ---W--------s-----------> true time         W: write, s: send, r: receive
//                        \ message
//   node 1  -------W------r--------->
//
// A message carries the timestamps of its send event. Its receive event happens after every event
// that the sender knew of.
//
// What each kind of stamp can tell:
//
//   wall      only the order of the clock readings, which can put an effect before its cause
//   lamport   a cause has a smaller stamp than its effect; says nothing about other pairs
//   vector    exactly which events are causally related, and which are concurrent
//   hybrid    the same as lamport, while staying close to the wall clocks
//   bounded   the true order, or that the order is unknown
//
// Source: the papers that lamport_clock.hpp, hybrid_clock.hpp, bounded_clock.hpp and
// crdt/version_vector.hpp name.

#include <cstdint>
#include <optional>
#include <vector>

#include "../crdt/version_vector.hpp"
#include "../simulation/network.hpp"
#include "bounded_clock.hpp"
#include "hybrid_clock.hpp"
#include "lamport_clock.hpp"

namespace distributed {

enum class Stamp : std::uint8_t { wall, lamport, vector, hybrid, bounded };

class StampedEvents {
 public:
  using NodeId = simulation::NodeId;
  using Time = simulation::Time;

  struct Event {
    enum Kind : std::uint8_t { write, send, receive };
    Kind kind;
    NodeId node;
    Time at;                            ///< true time
    std::optional<std::size_t> sent{};  ///< for a receive event, the index of its send event

    Time wall = 0;
    std::uint64_t lamport = 0;
    VersionVector vector{};
    HybridStamp hybrid{};
    TimeInterval bounded{};
  };

  /// `offsets` says how far each node's clock is ahead of the true time; a negative offset means
  /// that it is behind. `bounds` is the clock for Stamp::bounded. Its intervals are guaranteed to
  /// contain the true time only if no offset exceeds its uncertainty.
  explicit StampedEvents(const std::vector<Time>& offsets, const BoundedClock& bounds = {});

  /// Changes a node's clock offset. The clock may jump backward.
  void set_offset(NodeId node, Time offset) { nodes_.at(node).offset = offset; }
  /// Changes the bounds, from the next event on. Like the constructor, throws as
  /// BoundedClock::uncertainty() does.
  void set_bounds(const BoundedClock& bounds);

  // write(), send() and receive() return the new event's index, from 0. They throw
  // std::invalid_argument unless events are added in true-time order, and std::out_of_range if
  // there is no such node or message.

  std::size_t write(NodeId node, Time at) { return add({Event::write, node, at}); }
  std::size_t send(NodeId node, Time at) { return add({Event::send, node, at}); }
  /// `message` is the index of the send event.
  std::size_t receive(NodeId node, Time at, std::size_t message);

  const std::vector<Event>& events() const { return events_; }

  /// Orders two events by the given kind of timestamp. Order::equal means that the timestamps are
  /// the same, and Order::concurrent means that the clock detects that it cannot order them.
  Order compare(Stamp stamp, std::size_t a, std::size_t b) const;

  /// Whether event a can have caused event b.
  bool happened_before(std::size_t a, std::size_t b) const {
    return compare(Stamp::vector, a, b) == Order::before;
  }

  /// The write that survives under last write wins, or none if there are no writes. Intervals are
  /// compared by their upper bound. Ties go to the higher node, then to the later write.
  std::optional<std::size_t> last_write(Stamp stamp) const { return last_of(stamp, writes()); }

  /// writes() lists all writes. kept() returns those in `writes` that a replica keeps: the last one
  /// or, with vector clocks, every write that did not happen before another (the siblings).
  std::vector<std::size_t> writes() const;
  std::vector<std::size_t> kept(Stamp stamp, const std::vector<std::size_t>& writes) const;

  /// When a write completes. With a bounded clock, the writer waits until its timestamp is in the
  /// past on every node (commit wait). With any other clock, it does not wait.
  Time done(Stamp stamp, std::size_t write) const;

  /// Writes that started after the surviving write completed but were still lost.
  std::vector<std::size_t> lost_writes(Stamp stamp) const;

 private:
  struct Node {
    Time offset;
    LamportClock lamport{};
    VersionVector vector{};
    HybridClock hybrid{};
    Time latest = -simulation::end_of_time;  // the largest upper bound that it has seen
  };

  std::size_t add(Event event);
  std::optional<std::size_t> last_of(Stamp stamp, const std::vector<std::size_t>& writes) const;

  BoundedClock bounds_;
  std::vector<Node> nodes_;
  std::vector<Event> events_;
};

}  // namespace distributed
