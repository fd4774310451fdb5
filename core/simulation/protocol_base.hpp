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
// A crash cancels the node's timers but keeps your members, as if they were on disk. Clear the
// volatile ones in on_restart(). If you declare your own crash() or restart(), call the one here
// from it, or the node never goes down or comes back.

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

#include "client_traffic.hpp"
#include "cluster.hpp"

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

template <typename Self, typename Message>
class ProtocolBase : public Cluster<Message> {
 public:
  /// The number of servers.
  std::size_t size() const { return servers_; }

  /// How many messages and timers have been handled, and how many are still in the queue.
  std::uint64_t events_handled() const { return this->simulation_.handled(); }
  std::size_t events_pending() const { return this->simulation_.pending(); }

  /// What send() has sent between clients and servers.
  ClientTraffic client_traffic() const { return client_traffic_; }

  void advance_to(Time time) { this->simulation_.advance_to(time, static_cast<Self&>(*this)); }
  void crash(NodeId node) { this->network().crash(node); }
  void restart(NodeId node) {
    if (this->up(node)) return;
    this->network().restart(node);
    static_cast<Self&>(*this).on_restart(node);
  }

  // Defaults that a protocol replaces by declaring a public member with the same name.

  void timer(NodeId /*node*/, std::uint64_t /*token*/) {}
  void on_restart(NodeId /*node*/) {}
  /// A protocol whose timers never stop, such as one with heartbeats, must replace this.
  bool settled() const { return this->simulation_.idle(); }

 protected:
  /// The servers are numbered from 0, and the clients after them.
  ProtocolBase(std::size_t servers, std::size_t clients, const Latency& latency, Generator rng)
      : Cluster<Message>(Network(servers + clients, latency), rng), servers_(servers) {
    static_assert(!misdeclares_describe<Self, Message>,
                  "A message's `describe` must be a function `std::string describe(const "
                  "Message&)` in the message's namespace, not a member");
  }

  void send(NodeId from, NodeId to, Message message) {
    this->simulation_.send(from, to, std::move(message));
    if (!this->up(from)) return;  // nothing was sent, so it mustn't count as a reply
    if (from >= servers_ && to < servers_) ++client_traffic_.requests;
    if (from < servers_ && to >= servers_) ++client_traffic_.replies;
  }
  /// Calls timer(node, token) after `delay`, unless the node crashes first.
  void set_timer(NodeId node, Time delay, std::uint64_t token) {
    this->simulation_.set_timer(node, delay, token);
  }
  void cancel_timer(NodeId node, std::uint64_t token) {
    this->simulation_.cancel_timer(node, token);
  }

 private:
  std::size_t servers_;
  ClientTraffic client_traffic_;
};

}  // namespace distributed::simulation
