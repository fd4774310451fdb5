#pragma once
// The base class for a sim whose nodes exchange messages. The sim defines a node's state, how a
// node handles a message, and how it looks. This class provides slow motion, fault injection, the
// state JSON and the text description.
//
//   enum class GameMessage : std::uint8_t { ping, pong };   // in the order of message_kinds()
//   struct GameNode { int received = 0; };                  // a node's state
//
//   class Game : public NodesModelOf<Game, GameNode, GameMessage> {
//    public:
//     explicit Game(std::uint64_t seed) : NodesModelOf({.nodes = 3}, seed) { declare(); }
//     NodeAppearance appearance(NodeId id) const override { return {phrase({node(id).received})}; }
//     ...                                                   // message_kinds(), appearance(), metrics()
//    protected:
//     void declare() override {
//       declare_nodes("Nodes", {2, 7, 1});
//       controls_.button("serve", "Serve", [this] { send_to_others(0, GameMessage::ping); });
//     }
//     void receive(NodeId from, NodeId to, const GameMessage& message) override {
//       ++nodes_[to].received;
//       if (message == GameMessage::ping) send(to, from, GameMessage::pong);
//     }
//   };
//
//        Client (0)         Nodes are numbered from 0 and drawn in a ring. If one is drawn above
//       /     |    \        the others, such as a client, it is node 0 and "Node 1" is node 1.
//    (1)     (2)    (3)
//
// Message handlers, timers and controls can call:
//
//   send(from, to, message)    send_to_others(from, message)
//   set_timer(node, 200ms)     cancel_timer(node)     calls timer(node, token) when it expires
//   retry(node, other, 200ms)                         a timer that starts once `other` is reachable
//   cut(a, b)                  heal(a, b)             the link between two nodes
//   mark(MarkKind::write, "stored", "Node 1 has stored it", node)
//
// By default a message takes 30 to 60 ms, so allow 130 ms for a round trip before timing out. The
// user can drop, delay or duplicate any message, so a node may receive it twice, late or never.
//
// mark() logs an event. It appears on the timeline, screen readers announce its sentence, and a goal
// can count it. mark_count("stored") counts the events with that id, and
// nodes_where() finds the nodes that match a predicate.
//
// To let the user step in at a key moment, return an id from moment(). Playback pauses there once:
//
//   std::string_view moment() const override { return all_have_voted() ? "all-voted" : ""; }
//
// If a node goes through phases, look up its appearance in a table:
//
//   NodeAppearance appearance(NodeId id) const override {
//     const NodeAppearance looks[] = {{}, {"waits", MarkKind::write}, {"blocked", MarkKind::cut}};
//     return looks[static_cast<int>(node(id).phase)];
//   }
//
// This header includes four others that a sim needs, each with its own documentation: control.hpp
// (controls, and .when() to disable them), status_line.hpp, metric.hpp and text.hpp (strings with
// placeholders).
//
// The run goes idle when no message is in flight and no timer is pending. So cancel timers that are
// no longer needed, and use retry() for retransmissions, since it stays quiet while the other node
// is down. A sim whose timers never stop should override next_event_time() to return `never` while
// there is nothing to see.
//
// For a protocol that is implemented in core, use protocol_model.hpp instead.

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "simulation/simulation.hpp"
#include "stage/model/words.hpp"
#include "stage/protocol/protocol_model.hpp"

namespace microsims {

/// How a node is drawn: a short caption, and optionally the color of a MarkKind.
struct NodeAppearance {
  std::string words{};
  std::optional<MarkKind> color{};
  /// A stable id for the node's phase. It appears in the state, so that guides don't have to match
  /// on the caption.
  const char* phase = nullptr;
};

/// The initial configuration. Only `nodes` can change later, through its slider.
struct NodesSetup {
  int nodes = 3;                         // the number of nodes, not counting `top_node`
  Text names = stage_texts::node_names;  // "{count|Node|Nodes} {numbers}"
  Text count = stage_texts::node_count;  // "There are {count} nodes."
  /// A node to draw above the others, such as {"client", "Client"}. Without one, the nodes form a
  /// ring.
  Named top_node{};
  /// The slow-motion factor, which must divide 1000. At 20, 50 ms of protocol time takes one second.
  int slow_motion = 20;
  distributed::simulation::Latency latency = distributed::simulation::Latency::uniform(
      distributed::simulation::milliseconds(30), distributed::simulation::milliseconds(60));
};

/// The part of NodesModelOf that doesn't depend on the node and message types. Views use this class,
/// but a sim derives from NodesModelOf.
class NodesModelBase : public ProtocolModelBase {
 public:
  /// The number of nodes, including the top one.
  NodeId size() const { return static_cast<NodeId>(setup_.nodes) + has_top_node(); }
  bool has_top_node() const { return setup_.top_node.id != nullptr; }
  bool up(NodeId node) const { return network().up(node); }
  bool linked(NodeId a, NodeId b) const { return network().connected(a, b); }
  /// The display name of one node or several: "Client", "Node 2", "Nodes 1 and 3".
  std::string name(NodeId node) const;
  std::string names(const std::vector<NodeId>& nodes) const;
  /// The id of the toggle that crashes and restarts a node: "client", "node-2".
  std::string node_control_id(NodeId node) const;

  /// How many events with this id are in the record.
  int mark_count(std::string_view mark) const;

  virtual NodeAppearance appearance(NodeId node) const = 0;

  // Defaults derived from appearance(). A sim can override them to say more.

  /// Writes "nodes" (each with its id, whether it is up, and its caption), the number of messages
  /// in flight as "underWay", and the metrics.
  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  std::vector<Lane> lanes() const override;

  /// One sentence for each node and each metric, for a narrator's summary.
  std::string describe_nodes() const;

 protected:
  explicit NodesModelBase(const NodesSetup& setup)
      : ProtocolModelBase({setup.slow_motion}), setup_(setup) {}

  /// Declares the "nodes" slider, and a toggle per node so that clicking a node crashes or restarts
  /// it.
  void declare_nodes(std::string_view label, const Range& range, Shown shown = Shown::in_settings);
  void reset_scene() override { reset_nodes(); }

  /// Resets every node to its initial state after the node count changes. The sim's own members are
  /// left alone.
  virtual void reset_nodes() = 0;
  /// Called when a node restarts. It keeps its state but has lost its timers. It may send messages.
  virtual void restarted(NodeId) {}

  bool all_up() const;

  void record_new_events(Milliseconds) override {}  // sims call mark() directly instead

  // Implemented by NodesModelOf.

  virtual const distributed::simulation::Network& network() const = 0;
  /// Restarts the node if `up` is true, and crashes it otherwise.
  virtual void set_node_up(NodeId node, bool up) = 0;

  distributed::simulation::Network new_network() const { return {size(), setup_.latency}; }

 private:
  NodesSetup setup_;
};

/// The class that a sim derives from. `M` is the sim's own model class, and `Node` is a node's state.
/// `Message` is an enum, or a struct with an enum member named `kind`.
template <typename M, typename Node, typename Message>
class NodesModelOf : public ModelOf<M, NodesModelBase> {
 public:
  const std::vector<Node>& nodes() const { return nodes_; }
  const Node& node(NodeId id) const { return nodes_[id]; }
  /// The nodes that match a predicate, whether up or down:
  ///   nodes_where([](const GameNode& node) { return node.received > 1; })
  std::vector<NodeId> nodes_where(auto predicate) const {
    std::vector<NodeId> found;
    for (NodeId id = 0; id < this->size(); ++id) {
      if (predicate(nodes_[id])) found.push_back(id);
    }
    return found;
  }

  void inject_fault(const microsims::Message& message, Fault fault) override {
    const auto id = this->pace().run_mapping(this->first_message_number_).id(message.number);
    change_simulation([&] { microsims::inject_fault(simulation_, id, fault, delays); });
  }

 protected:
  NodesModelOf(const NodesSetup& setup, std::uint64_t seed)
      : ModelOf<M, NodesModelBase>(setup),
        nodes_(this->size()),
        simulation_(this->new_network(), distributed::Generator{seed}) {
    simulation_.record(true);
    this->begin();
  }

  // Event handlers for the sim to implement.

  virtual void receive(NodeId from, NodeId to, const Message& message) = 0;
  virtual void timer(NodeId /*node*/, std::uint64_t /*token*/) {}

  // Actions that event handlers and controls can take.

  void send(NodeId from, NodeId to, const Message& message) {
    change_simulation([&] { simulation_.send(from, to, {kind_of_message(message), message}); });
  }
  void send_to_others(NodeId from, const Message& message) {
    for (NodeId to = 0; to < this->size(); ++to) {
      if (to != from) send(from, to, message);
    }
  }
  /// Calls timer(node, token) after this much protocol time, unless the node crashes or the timer is
  /// canceled first. `token` tells a node's timers apart, and reusing one restarts that timer.
  void set_timer(NodeId node, Microseconds after, std::uint64_t token = 0) {
    cancel_timer(node, token);
    change_simulation([&] { simulation_.set_timer(node, after.count(), token); });
  }
  /// Like set_timer(), but doesn't start until `other` is up and reachable.
  void retry(NodeId node, NodeId other, Microseconds after, std::uint64_t token = 0) {
    cancel_timer(node, token);
    retries_.push_back({node, other, after, token});
    start_ready_retries();
  }
  void cancel_timer(NodeId node, std::uint64_t token = 0) {
    std::erase_if(retries_,
                  [&](const Retry& retry) { return retry.node == node && retry.token == token; });
    change_simulation([&] { simulation_.cancel_timer(node, token); });
  }
  void cut(NodeId a, NodeId b) {
    change_simulation([&] { simulation_.network().cut(a, b); });
  }
  void heal(NodeId a, NodeId b) {
    change_simulation([&] { simulation_.network().restore(a, b); });
    start_ready_retries();
  }
  distributed::Generator& rng() { return simulation_.chance(); }

  std::vector<Node> nodes_;

  Time next_event_time() const override { return simulation_.next_event(); }
  void reset_nodes() override {
    this->record_.end_all(Delivery::lost, this->now());
    this->first_message_number_ += static_cast<MessageNumber>(simulation_.sent());
    simulation_ = {this->new_network(), rng().split()};
    simulation_.record(true);
    retries_.clear();
    nodes_.assign(this->size(), Node{});
    this->begin();
  }

 private:
  // A timer that is waiting for `other` to become reachable.
  struct Retry {
    NodeId node, other;
    Microseconds after;
    std::uint64_t token;
  };
  // Wraps a message with the `kind` member that core's simulator requires.
  struct Envelope {
    using Kind = std::uint8_t;
    Kind kind = 0;
    Message message{};
  };
  // Forwards the simulation engine's callbacks to the model.
  struct EventHandler {
    NodesModelOf& model;
    void receive(NodeId from, NodeId to, const Envelope& envelope) {
      model.receive(from, to, envelope.message);
    }
    void timer(NodeId node, std::uint64_t token) { model.timer(node, token); }
  };

  // The timing of the delay and duplicate faults.
  static constexpr FaultDelays delays{distributed::simulation::milliseconds(60),
                                      distributed::simulation::milliseconds(15)};

  static std::uint8_t kind_of_message(const Message& message) {
    if constexpr (std::is_enum_v<Message>) {
      return static_cast<std::uint8_t>(message);
    } else {
      return static_cast<std::uint8_t>(message.kind);
    }
  }

  // Runs an action on the simulation through act(). The action is captured by reference, because a
  // Callback only has room for three pointers.
  void change_simulation(auto action) {
    this->act([&action] { action(); });
  }

  const distributed::simulation::Network& network() const final { return simulation_.network(); }
  void set_node_up(NodeId node, bool up) final {
    if (up) {
      simulation_.network().restart(node);
      this->restarted(node);
      start_ready_retries();
    } else {
      simulation_.network().crash(node);
      cancel_timers(node);
    }
  }
  void cancel_timers(NodeId node) {
    std::erase_if(retries_, [node](const Retry& retry) { return retry.node == node; });
    simulation_.cancel_timers(node);
  }
  void start_ready_retries() {
    std::erase_if(retries_, [this](const Retry& retry) {
      if (!this->up(retry.other) || !this->linked(retry.node, retry.other)) return false;
      change_simulation(
          [&] { simulation_.set_timer(retry.node, retry.after.count(), retry.token); });
      return true;
    });
  }
  Time protocol_now() const final { return simulation_.now(); }
  void advance_protocol_to(Time time) final {
    EventHandler handler{*this};
    simulation_.advance_to(time, handler);
  }
  void record_messages() final {
    for (const auto& [what, at, packet] : simulation_.take_trace()) {
      this->track_message(what, at, packet, packet.kind);
    }
  }

  distributed::simulation::Simulation<Envelope> simulation_;
  std::vector<Retry> retries_;
};

}  // namespace microsims
