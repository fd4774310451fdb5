#pragma once
// Replicas of one value on nodes with skewed clocks. A write is made on one node and sent to the
// others. Each replica keeps the write with the largest timestamp that it has seen.
//
//   StampedCopies copies({milliseconds(40), 0}, Generator{1});   // node 0's clock is 40 ms ahead
//   copies.write(0);
//   copies.advance_to(milliseconds(20));
//   copies.write(1);                                             // 20 ms later
//   copies.advance_to(seconds(1));
//   copies.values(1, Stamp::wall);                               // the write of node 0
//   copies.values(1, Stamp::vector);                             // both: the writes are concurrent
//
// Every write carries all five kinds of timestamp, so one run can be evaluated under each kind of
// clock. A message takes 60 ms and carries every write that its sender has seen, so the sender's
// next message makes up for a lost one.

#include <cstdint>
#include <vector>

#include "../simulation/cluster.hpp"
#include "stamped_events.hpp"

namespace distributed {

struct CopyMessage {
  enum class Kind : std::uint8_t { value };
  Kind kind = Kind::value;
  std::size_t sent = 0;               ///< the index of its send event in StampedEvents
  std::vector<std::size_t> writes{};  ///< the writes that the sender has seen
};

class StampedCopies : public simulation::Cluster<CopyMessage> {
 public:
  using NodeId = simulation::NodeId;
  using Time = simulation::Time;

  static constexpr Time message_time = simulation::milliseconds(60);

  /// See StampedEvents for `offsets` and `bounds`.
  StampedCopies(const std::vector<Time>& offsets, Generator rng, const BoundedClock& bounds = {});

  /// Resets every node's clock offset. Clocks may jump backward. Throws std::out_of_range if there
  /// are more offsets than nodes, or if the timestamps could overflow.
  void set_clocks(const std::vector<Time>& offsets, const BoundedClock& bounds);

  /// Writes on `node` and, if `broadcast` is set, sends to all other nodes. Returns the event
  /// index.
  std::size_t write(NodeId node, bool broadcast = true);
  /// Sends every write that `from` has seen to the nodes in `to`.
  void send(NodeId from, const std::vector<NodeId>& to);

  const StampedEvents& events() const { return events_; }
  const std::vector<std::size_t>& known(NodeId node) const { return known_.at(node); }

  /// The event indexes of the writes that the node's replica keeps under the given kind of clock.
  std::vector<std::size_t> values(NodeId node, Stamp stamp) const {
    return events_.kept(stamp, known(node));
  }

  /// Turns commit wait on or off. When it is on, next_event() includes the times at which the
  /// writers finish waiting.
  void let_writers_wait(bool wait) { writers_wait_ = wait; }
  Time next_event() const;
  bool settled() const { return next_event() == simulation::never; }
  void advance_to(Time time) { simulation_.advance_to(time, *this); }

  // Called by the engine.
  void receive(NodeId from, NodeId to, const CopyMessage& message);
  void timer(NodeId, std::uint64_t) {}

 private:
  StampedEvents events_;
  std::vector<std::vector<std::size_t>> known_;  // per node, the writes it has seen, ascending
  bool writers_wait_ = false;
};

}  // namespace distributed
