#pragma once
// The common base of all protocols on the engine: a clock, nodes, links, and messages that can be
// followed, dropped, delayed and duplicated one by one.
//
//   Raft raft(RaftOptions{}, Generator{42});
//   raft.record(true);
//   raft.advance_to(milliseconds(160));
//   for (const auto& pulse : raft.in_flight()) raft.duplicate(pulse.id);
//   raft.take_trace();                       // simulation/trace.hpp
//
// Protocols add the following under the same names, so that one driver, such as
// simulation/harness.hpp, works for all of them:
//
//   advance_to(time)              handles every event up to that time
//   crash(node), restart(node)    no effect if the node is already down, or up
//   settled()                     whether nothing is left to do until a call or a repair
//   agrees()                      whether the replicas that are up hold the same state

#include <cstdint>
#include <vector>

#include "simulation.hpp"

namespace distributed::simulation {

/// The default `Base` of Cluster, for a protocol that needs no base class. Related protocols can
/// share a base class instead: see Database in replication/cluster.hpp.
struct NoBase {};

template <typename Message, typename Base = NoBase>
class Cluster : public Base {
 public:
  using Kind = typename Simulation<Message>::Kind;

  Time now() const { return simulation_.now(); }

  /// The links, which callers may cut, restore, slow down or make lossy. Crash and restart nodes
  /// through the protocol instead, because the protocol has to react.
  Network& network() { return simulation_.network(); }
  const Network& network() const { return simulation_.network(); }

  bool up(NodeId node) const { return network().up(node); }

  /// These forward to Simulation and are documented in simulation/simulation.hpp.
  std::vector<Pulse<Kind>> in_flight() const { return simulation_.in_flight(); }
  template <typename Visit>
  void visit_in_flight(Visit visit) const {
    simulation_.visit_in_flight(visit);
  }
  std::uint64_t messages_sent() const { return simulation_.sent(); }
  Time next_event() const { return simulation_.next_event(); }
  Disturbance drop(MessageId message) { return simulation_.drop(message); }
  Disturbance delay(MessageId message, Time by) { return simulation_.delay(message, by); }
  Disturbance duplicate(MessageId message, Time behind = 0) {
    return simulation_.duplicate(message, behind);
  }
  Disturbance hold(MessageId message) { return simulation_.hold(message); }
  void release(MessageId message, Time after = 0) { simulation_.release(message, after); }
  Disturbance outlast_cuts(MessageId message) { return simulation_.outlast_cuts(message); }
  void pause(NodeId node) { simulation_.pause(node); }
  std::size_t resume(NodeId node, Backlog order = Backlog::in_order) {
    return simulation_.resume(node, order);
  }
  void set_clock(NodeId node, const NodeClock& clock) { simulation_.set_clock(node, clock); }
  void record(bool on) { simulation_.record(on); }
  std::vector<TraceEvent<Kind>> take_trace() { return simulation_.take_trace(); }
  void limit_events_per_instant(std::uint32_t most) { simulation_.limit_events_per_instant(most); }
  Transcript& transcript() { return simulation_.transcript(); }

 protected:
  Cluster(const Network& nodes_and_links, Generator rng) : simulation_(nodes_and_links, rng) {}

  Simulation<Message> simulation_;
};

}  // namespace distributed::simulation
