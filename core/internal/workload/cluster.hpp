#pragma once
// The servers' side of a scenario: it calls the program, carries its messages and fires its timers.
//
// Each random number is a hash of the seed, the time and the node or link that needs it. So removing
// a request or a fault changes only what depended on it, which makes a failing run shrinkable.

#include <cstdint>
#include <map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "simulation/event_queue.hpp"
#include "workload/scenario.hpp"
#include "workload/sequential_store.hpp"
#include "workload/store.hpp"

namespace distributed::workload {

class Cluster {
 public:
  /// `program` and `run` must outlive this object.
  Cluster(Program& program, Run& run, const Scenario& scenario);

  Time now() const { return now_; }
  Time next_event() const { return events_.next_time(); }
  bool up(NodeId node) const { return nodes_[node].crashes == 0; }
  /// Whether the node will never come back.
  bool is_gone(NodeId node) const { return nodes_[node].is_gone; }
  /// Whether no message is in flight and no timer is set.
  bool idle() const;
  /// The latest arrival time of any message that has been delayed or duplicated so far.
  Time late_until() const { return late_until_; }

  /// Handles the next event.
  void step();
  /// Moves the clock forward to `time`, which must not be after next_event().
  void wait_until(Time time) { now_ = time; }

  void start(NodeId node);
  void begin(const Fault& fault);
  /// Ends a fault. If it is a restart, the caller must then start the node.
  void end(const Fault& fault);
  /// Applies the disturbance now or, if its message hasn't been sent yet, as soon as it is.
  void disturb(const Disturbance& disturbance);

  /// Delivers a client's message at once. Client 0 sets nodes up, and every other client talks to
  /// only one node.
  MessageId request(NodeId node, std::uint32_t client, Body body);
  /// The messages to clients since the last call.
  std::vector<MessageId> take_answers() { return std::exchange(answers_, {}); }

  /// Ends the run now, unless it has already ended.
  void stop(Verdict verdict);
  bool stopped() const { return !run_.verdict.passed(); }

 private:
  struct Event {
    MessageId message = 0;  // 0 for a timer
    NodeId node = 0;
    std::uint64_t timer = 0;
    std::uint32_t token = 0;  // distinguishes this timer from an earlier one with the same id
  };

  struct Node {
    int crashes = 0;  // how many faults keep the node down; restarts can overlap
    bool is_gone = false;
    Time skew = 0;
    std::map<std::uint64_t, std::uint32_t> timers{};  // tokens by id
  };

  /// Counts the draws for one link or node within the current millisecond.
  struct Draws {
    Time at = -1;
    std::uint32_t count = 0;
  };

  Message& message(MessageId id) { return run_.messages[static_cast<std::size_t>(id - 1)]; }
  std::uint64_t draw(NodeId from, NodeId to);
  std::uint32_t seed_for_call(NodeId node);

  void deliver(MessageId id);
  void call(Call call, MessageId cause);
  void apply(NodeId node, Effects effects, MessageId cause);
  void route(NodeId from, Effects::Send sent, MessageId cause);
  void send(NodeId from, NodeId to, Body body, MessageId cause, bool sequential = false);
  void afflict(const Fault& fault, MessageId id);
  void postpone(Message& delayed, Time by);
  MessageId record(NodeId from, NodeId to, Body body, MessageId cause);

  Program& program_;
  Run& run_;
  const Settings& settings_;
  std::vector<Skip> skips_;
  bool has_lin_kv_;
  bool has_seq_kv_;
  Time now_ = 0;
  simulation::EventQueue<Event> events_;
  std::vector<Node> nodes_;
  std::vector<Fault> active_;                     // network faults
  std::map<MessageId, std::uint64_t> in_flight_;  // each message's random number
  std::vector<Draws> draws_;
  std::unordered_set<std::uint32_t> used_seeds_;
  Store linearizable_;
  SequentialStore sequential_;
  std::vector<NodeId> node_of_client_{0};
  std::vector<MessageId> answers_;
  std::vector<Disturbance> waiting_;
  Time late_until_ = 0;
  std::uint32_t timers_set_ = 0;
  std::uint64_t bytes_ = 0;
};

}  // namespace distributed::workload
