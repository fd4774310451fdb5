#pragma once
// A base class that gives a new protocol everything that simulation/harness.hpp needs, so that only
// its message handlers are left to write. examples/primary_backup is a complete program.
//
//   struct Echo : ProtocolBase<Echo, Message> {
//     Echo(const Latency& latency, Generator rng) : ProtocolBase(3, 1, latency, rng) {}
//     void receive(NodeId from, NodeId to, const Message& message) { send(to, from, message); }
//   };
//
// A Message has an enum `Kind` and a member `kind`. Give it a function describe(message) that
// returns a std::string, and transcripts show its payload.
//
// Keep each node's state in two structs of your own, so that a crash loses what a real one would:
//
//   struct Memory { bool leads = false; };     // a crash resets it to Memory{}
//   struct Disk { int term = 0; };             // a crash keeps what was synced
//   struct Voter : ProtocolBase<Voter, Message, Memory, Disk> { ... };
//
//   write_disk(node).term = disk(node).term + 1;
//   sync(node);                                // before anyone hears of the new term
//   memory(node).leads = true;
//
// Each call of write_disk() starts one write. In a crash, the writes since the last sync are usually
// lost, but all of them may survive, or only the first few. To change several fields atomically, change
// them through one reference, with no other call of write_disk() for that node in between.
//
// A crash also cancels the node's timers, so start them again in on_restart(). Your other members
// survive it, which suits options and a test's records. examples/lease uses all of this.
//
// Clients have a Memory and a Disk too. A client that crashes restarts at once, and may still get
// the replies to its earlier requests. Declare `void on_client_restart(NodeId)` to react. Clients
// crash only in a protocol that has that function or a Memory.
//
// A node must read the time with local_time(). now() is the true time, which only a test can know.
//
// If you declare your own crash() or restart(), call the one here from it, or the node never goes
// down or comes back.

#include <cstddef>
#include <cstdint>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "cluster.hpp"
#include "node_state.hpp"

namespace distributed::simulation {

/// Whether a describe() seems to be meant for transcripts, which can't use it.
// clang-format off
template <typename Protocol, typename Message>
concept misdeclares_describe =
    !requires(const Message& message) { std::string{describe(message)}; } &&
    (requires(Message& message) { describe(message); } ||
     requires(Message& message) { describe(&message); } ||
     requires(Message& message) { describe(std::move(message)); } ||
     requires(Message& message) { message.describe(); } ||
     requires(Protocol& protocol, Message& message) { protocol.describe(message); });
// clang-format on

template <typename Protocol>
class Harness;

template <typename Self, typename Message, typename Memory = node_state::None,
          typename Disk = node_state::None>
class ProtocolBase : public Cluster<Message> {
 public:
  /// The number of servers.
  std::size_t size() const { return servers_; }

  /// How many messages and timers have been handled, and how many are still in the queue.
  std::uint64_t events_handled() const { return this->simulation_.handled(); }
  std::size_t events_pending() const { return this->simulation_.pending(); }

  /// What the node's own clock reads. It never jumps or goes back, even across a crash. The harness
  /// sets the clocks after your constructor, so don't read them there, but in a timer with no delay.
  Time local_time(NodeId node) const {
    const Time time = this->network().clock(node).read(this->now());
    probe_.has_read_clock = true;
    return time;
  }

  /// These throw std::out_of_range if there is no such node. disk() includes unsynced writes.
  Memory& memory(NodeId node) { return states_.at(node).memory; }
  const Memory& memory(NodeId node) const { return states_.at(node).memory; }
  const Disk& disk(NodeId node) const { return states_.at(node).written; }

  void advance_to(Time time) { this->simulation_.advance_to(time, static_cast<Self&>(*this)); }
  void crash(NodeId node) {
    this->network().crash(node);
    lose_state(node);
  }
  void restart(NodeId node) {
    if (this->up(node)) return;
    lose_state(node);  // an operation may have changed it while the node was down
    this->network().restart(node);
    static_cast<Self&>(*this).on_restart(node);
  }

  /// Crashes a client and restarts it. Throws std::out_of_range unless the node is a client.
  void crash_client(NodeId client) {
    if (client < servers_) throw_out_of_range("ProtocolBase: node ", client, " isn't a client");
    crash(client);
    this->network().restart(client);
    if constexpr (requires(Self & self) { self.on_client_restart(client); }) {
      static_cast<Self&>(*this).on_client_restart(client);
    }
  }

  // Defaults that a protocol replaces by declaring a public member with the same name.

  void timer(NodeId /*node*/, std::uint64_t /*token*/) {}
  void on_restart(NodeId /*server*/) {}
  /// A protocol whose timers never stop, such as one with heartbeats, must replace this.
  bool settled() const { return this->simulation_.idle(); }

 protected:
  /// The servers are numbered from 0, and the clients after them.
  ProtocolBase(std::size_t servers, std::size_t clients, const Latency& latency, Generator rng)
      : Cluster<Message>(Network(servers + clients, latency), rng),
        servers_(servers),
        states_(servers + clients) {
    probe_.counts.resize(servers + clients);
    static_assert(!misdeclares_describe<Self, Message>,
                  "A message's `describe` must be a function `std::string describe(const "
                  "Message&)` in the message's namespace, not a member");
  }

  void send(NodeId from, NodeId to, Message message) {
    this->simulation_.send(from, to, std::move(message));
    if (!this->up(from)) return;  // nothing was sent, so it mustn't count as a reply
    probe_.last_event_with_effect = events_handled();
    probe_.last_to_act = from;
    if (from >= servers_ && to < servers_) ++probe_.requests;
    if (from < servers_ && to >= servers_) ++probe_.counts[to].replies;
  }
  /// Calls timer(node, token) after `delay` on the node's clock, unless the node crashes first.
  void set_timer(NodeId node, Time delay, std::uint64_t token) {
    this->simulation_.set_timer(node, delay, token);
    probe_.last_to_act = node;
  }
  void cancel_timer(NodeId node, std::uint64_t token) {
    this->simulation_.cancel_timer(node, token);
  }

  /// The node's disk, to change. A crash may undo the change, unless sync() has returned since.
  Disk& write_disk(NodeId node) {
    auto& state = states_.at(node);
    const std::uint64_t earlier = state.unsynced.writes++;
    // This gives each place between two writes the same chance, and keeps only one copy.
    if (earlier > 0 && probe_.tears && (*probe_.tears)() % earlier == 0) {
      state.torn = state.written;
      state.unsynced.before_tear = earlier;
    }
    return state.written;
  }

  /// Makes all of the node's writes durable. The harness may crash the node here instead, whether
  /// a handler, an operation or a restart has called it. At least the last write is then lost. That
  /// crash is an exception, so don't call this from a destructor or a noexcept function, or under a
  /// `catch (...)`.
  void sync(NodeId node) {
    auto& state = states_.at(node);
    if (!this->up(node)) return;
    // Even without a new call of write_disk(), the caller may have written through an old reference.
    crash_if_due(node);
    probe_.last_event_with_effect = events_handled();
    ++probe_.counts[node].syncs;
    this->transcript().add_sync(this->now(), node);
    state.synced = state.written;
    state.unsynced = {};
  }

 private:
  template <typename Protocol>
  friend class Harness;
  static constexpr bool has_memory_ = !std::is_same_v<Memory, node_state::None>;
  static constexpr bool has_disk_ = !std::is_same_v<Disk, node_state::None>;

  void lose_state(NodeId node) {
    auto& state = states_[node];
    state.memory = Memory{};
    state.written = state.synced;
    state.unsynced = {};
  }

  // Before a handler's first effect, a crash that tears no write is the same as one before the handler.
  void crash_if_due([[maybe_unused]] NodeId node) {
#ifdef __cpp_exceptions
    if (probe_.syncs_until_crash == 0 || node >= probe_.first_spared) return;
    const bool can_tear = states_[node].unsynced.before_tear > 0;
    if (probe_.last_event_with_effect != events_handled() && !can_tear) return;
    if (--probe_.syncs_until_crash == 0) throw node_state::InterruptedSync{node};
#endif
  }

  std::size_t servers_;
  std::vector<node_state::State<Memory, Disk>> states_;
  mutable node_state::Probe probe_;
};

}  // namespace distributed::simulation
