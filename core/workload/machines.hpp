#pragma once
// The server side of a run. It calls the program and turns its effects into messages and timers on
// the simulated network. It records messages and log lines in the run. If the program fails or
// exceeds a limit, it records a verdict and stops calling the program.
//
//   Machines machines(program, run, Generator{42});
//   machines.start(0);
//   machines.request(0, 1, Body::of("generate").with("msg_id", 1));
//   for (const MessageId answer : machines.take_answers()) hear(answer);

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "../simulation/simulation.hpp"
#include "run.hpp"
#include "store.hpp"

namespace distributed::workload {

class Machines {
 public:
  /// `program` and `run` must outlive this object.
  Machines(Program& program, Run& run, Generator rng);

  Time now() const { return simulation_.now(); }
  Time next_event() const { return simulation_.next_event(); }
  bool up(NodeId node) const { return simulation_.network().up(node); }
  /// Whether no message is in flight and no timer is set.
  bool idle() const;
  /// The latest arrival time of any message disturbed so far; 0 if there is none.
  Time disturbed_until() const { return disturbed_until_; }

  /// Handles the next event.
  void step();
  /// Handles all events up to `time`.
  void advance_to(Time time);

  void start(NodeId node);
  /// Starts or ends a fault. When a restart fault ends, the caller must start() the node.
  void set(const Fault& fault, bool on);
  /// Applies the disturbance now, or as soon as its message is sent.
  void disturb(const Disturbance& disturbance);

  /// Delivers a client's message at once, and returns its number. Client 0 sends `init` and
  /// `topology` to every node. Any other client should use only one node, because its answers are
  /// recorded at the node that it asked last.
  MessageId request(NodeId node, std::uint32_t client, Body body);
  /// The messages sent to clients since the previous take_answers().
  std::vector<MessageId> take_answers() { return std::exchange(answers_, {}); }

  /// Ends the run now, unless it has a verdict already.
  void stop(Verdict verdict);
  bool stopped() const { return !run_.verdict.passed(); }

 private:
  struct Parcel {
    enum class Kind : std::uint8_t { any };
    Kind kind = Kind::any;
    // The message's number in the run. Unlike the simulation, the run also numbers client messages.
    MessageId number = 0;
  };
  friend class simulation::Simulation<Parcel>;
  void receive(NodeId from, NodeId to, const Parcel& parcel);
  void timer(NodeId node, std::uint64_t token);

  void call(Call call);
  void apply(NodeId node, Effects effects);
  void route(NodeId from, Effects::Send send);
  void send(NodeId from, NodeId to, Body body);
  MessageId record(NodeId from, NodeId to, Body body);
  MessageId record_of_client(NodeId from, NodeId to, std::uint32_t client, Body body);
  void follow_flights();

  Program& program_;
  Run& run_;
  const Settings& settings_;
  Generator seeds_;
  simulation::Simulation<Parcel> simulation_;
  Store store_;
  std::vector<MessageId> numbers_;  // each flight's message number in the run
  // A cleared timer stays in the event queue, because finding it is slow, and is ignored when due.
  std::vector<std::map<std::uint64_t, std::uint64_t>> tokens_;  // per node: timer id to token
  std::vector<std::uint64_t> timer_ids_;  // the program's timer id for each token
  std::vector<NodeId> node_of_client_{0};
  std::vector<MessageId> answers_;
  std::vector<Disturbance> waiting_;
  Time last_arrival_ = 0;
  Time disturbed_until_ = 0;
  std::uint64_t bytes_ = 0;
};

}  // namespace distributed::workload
