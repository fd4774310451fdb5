#pragma once
// The base class for a model that wraps a message-passing protocol from core and maps its clock to
// run time.
//
//   class Greetings : public ProtocolModelOf<Greetings, Greeter> {
//    public:
//     explicit Greetings(std::uint64_t seed) : ProtocolModelOf({20}, Greeter{seed}) { declare(); }
//     ...
//    protected:
//     void declare() override {
//       controls_.button("greet", "Greet", [this] { act([this] { protocol_.greet(); }); });
//     }
//     void record_new_events(Milliseconds at) override { ... }      // records the protocol's new events
//   };
//
//   protocol  ──┬───────┬──►  stops while idle       Messages are recorded when they are sent,
//   run       ──┴─┄┄┄┄┄─┴──►  may keep going         and the user can inject faults into them.
//
// A protocol is a copyable value with now(), next_event() and advance_to(time). It also has
// take_trace() and the other message tracing members of core's simulation/cluster.hpp, or a
// cluster() that has them. If it has settled(), its clock stops while that is true.

#include <utility>

#include "stage/protocol/pace.hpp"

namespace microsims {

using distributed::simulation::NodeId;
using distributed::simulation::Time;

/// The part of ProtocolModelOf that doesn't depend on the protocol's type. A sim derives from
/// ProtocolModelOf or NodesModelOf rather than from this class.
class ProtocolModelBase : public Model {
 public:
  const Pace& pace() const { return pace_; }
  /// How many messages of this kind the current protocol has sent.
  std::uint32_t sent(std::size_t kind) const {
    return kind < sent_by_kind_.size() ? sent_by_kind_[kind] : 0;
  }

  /// The total number of messages sent, and how many of them were lost.
  std::uint32_t sent() const;
  std::uint32_t lost() const { return lost_count_; }

  Milliseconds busy_for() const final;
  std::optional<std::string> why_fault_not_allowed(const Message&, Fault) const override {
    return std::nullopt;
  }

 protected:
  explicit ProtocolModelBase(const Pace& pace) : pace_(pace) {}

  void simulate(Milliseconds time) final;
  /// Runs an action on the protocol at the current time. Every change to it must go through here.
  void act(Callback<void()> action);
  /// Records an event at the current time, whether the protocol or a command caused it.
  void mark(MarkKind kind, std::string_view id, std::string words, int lane = nobody);

  /// A toggle that crashes and restarts a node when the user clicks it in the scene.
  template <typename SetNodeUp>
  Control& node_toggle(std::string_view id, std::string_view label, Callback<bool()> is_up,
                       SetNodeUp set_node_up) {
    const auto set = [this, set_node_up](bool on) { act([&] { set_node_up(on); }); };
    return controls_.toggle(id, label, is_up, set).in_scene(MarkKind::heal, MarkKind::cut);
  }

  // Hooks for the sim to implement.

  /// The time of the next event if no command intervenes, or `never` if the protocol is idle.
  virtual Time next_event_time() const = 0;
  /// The lane for `node` when it exchanges a message with `other`.
  virtual int lane_of(NodeId node, NodeId /*other*/) const { return static_cast<int>(node); }
  /// Whether the receiver rejected a message that has just arrived.
  virtual bool refused(const Message&) const { return false; }
  /// Records the events since the last call, which happened at run time `at`.
  virtual void record_new_events(Milliseconds at) = 0;
  /// Whether there is nothing to watch until the next event, in which case time fast-forwards.
  virtual bool should_fast_forward() const { return false; }

  /// Converts protocol time to run time, rounding up.
  Milliseconds to_run_time(Time at) const { return ceil_milliseconds(pace_.run_time(at)); }

  // Implemented by ProtocolModelOf.

  virtual Time protocol_now() const = 0;
  virtual void advance_protocol_to(Time time) = 0;
  /// Copies the new events in the protocol's message trace into the record.
  virtual void record_messages() = 0;
  /// Aligns a new protocol's clock with the current run time, and resets the message counts.
  void begin();
  /// Counts one event from the protocol's message trace and copies it into the record.
  void track_message(distributed::simulation::Happening what, Time at,
                     const distributed::simulation::Flight& flight, std::uint8_t kind);

  // The protocol and the Record number their messages separately. This is the Record's number for
  // the protocol's first message.
  MessageNumber first_message_number_ = 1;

 private:
  // Updates the pace and records new messages and events. `at` is the run time of the step.
  void after_protocol_step(Microseconds at);

  Pace pace_;
  std::vector<std::uint32_t> sent_by_kind_;  // the number of messages sent of each kind
  std::uint32_t lost_count_ = 0;
  Time origin_ = 0;                  // the protocol's time at the start of the run
  Milliseconds caught_up_to_ = 0ms;  // the run time that the protocol has caught up to
  bool simulating_ = false;          // true inside simulate()
};

/// The class that a sim derives from. `M` is the sim's own model class.
template <typename M, typename Protocol>
class ProtocolModelOf : public ModelOf<M, ProtocolModelBase> {
 public:
  void inject_fault(const Message& message, Fault fault) override {
    this->act([&] {
      microsims::inject_fault(
          cluster_or_self(protocol_),
          this->pace().run_mapping(this->first_message_number_).id(message.number), fault, delays_);
    });
  }

 protected:
  ProtocolModelOf(const Pace& pace, Protocol protocol,
                  const FaultDelays& delays = {distributed::simulation::milliseconds(60),
                                               distributed::simulation::milliseconds(15)})
      : ModelOf<M, ProtocolModelBase>(pace), protocol_(std::move(protocol)), delays_(delays) {
    start_tracing();
  }

  /// Swaps in a new protocol. Any messages in flight are lost.
  void replace(Protocol protocol) {
    this->record_.end_all(Delivery::lost, this->now());
    this->first_message_number_ +=
        static_cast<MessageNumber>(cluster_or_self(protocol_).messages_sent());
    protocol_ = std::move(protocol);
    start_tracing();
  }

  Time next_event_time() const override {
    if constexpr (requires { protocol_.settled(); }) {
      if (protocol_.settled()) return distributed::simulation::never;
    }
    return protocol_.next_event();
  }
  Time protocol_now() const final { return cluster_or_self(protocol_).now(); }
  void advance_protocol_to(Time time) final { protocol_.advance_to(time); }
  void record_messages() override {
    for (const auto& [what, at, packet] : cluster_or_self(protocol_).take_trace()) {
      this->track_message(what, at, packet, static_cast<std::uint8_t>(packet.kind));
    }
  }

  /// The object that traces messages: the protocol's cluster() if it has one, or else the protocol.
  static auto& cluster_or_self(auto& protocol) {
    if constexpr (requires { protocol.cluster(); }) {
      return protocol.cluster();
    } else {
      return protocol;
    }
  }

  Protocol protocol_;

 private:
  // Starts tracing the protocol, ignoring the messages it has already sent.
  void start_tracing() {
    cluster_or_self(protocol_).record(true);
    this->first_message_number_ -=
        static_cast<MessageNumber>(cluster_or_self(protocol_).messages_sent());
    this->begin();
  }

  FaultDelays delays_;
};

}  // namespace microsims
