#pragma once
// The optional members of a protocol that harness.hpp uses. A member that has one of these names
// but the wrong signature is a compile error, because ignoring it would leave out faults or checks.

#include <concepts>
#include <cstddef>
#include <type_traits>
#include <utility>

#include "../traits/declares.hpp"
#include "protocol_base.hpp"
#include "random_runs.hpp"

namespace distributed::simulation::protocol_members {

DISTRIBUTED_DECLARES(agrees);
DISTRIBUTED_DECLARES(size);
DISTRIBUTED_DECLARES(crash);
DISTRIBUTED_DECLARES(restart);
DISTRIBUTED_DECLARES(network);
DISTRIBUTED_DECLARES(cluster);
DISTRIBUTED_DECLARES(transcript);
DISTRIBUTED_DECLARES(drop);
DISTRIBUTED_DECLARES(on_client_restart);

// The harness calls some members on the base class, since a protocol's own pause() or disk() may
// mean something else.
template <typename Message, typename Base>
Cluster<Message, Base>& as_cluster(Cluster<Message, Base>& cluster) {
  return cluster;
}
template <typename Self, typename Message, typename Memory, typename Disk>
auto& as_protocol_base(ProtocolBase<Self, Message, Memory, Disk>& protocol) {
  return protocol;
}

// clang-format off
template <typename Protocol>
concept has_agrees = requires(Protocol& protocol) {
  { protocol.agrees() } -> std::convertible_to<Check>;
};

template <typename Protocol>
concept has_size = requires(Protocol& protocol) { static_cast<std::size_t>(protocol.size()); };

template <typename Protocol>
concept has_constant_size = std::is_integral_v<std::remove_pointer_t<decltype(&Protocol::size)>>;

template <typename Protocol>
concept can_crash = requires(Protocol& protocol, NodeId node) {
  protocol.crash(node);
  protocol.restart(node);
};

template <typename Protocol>
concept has_network = requires(Protocol& protocol) {
  { protocol.network() } -> std::same_as<Network&>;
};

template <typename Protocol>
concept has_up = requires(Protocol& protocol, NodeId node) {
  { protocol.up(node) } -> std::same_as<bool>;
};

template <typename Protocol>
concept has_cluster = requires(Protocol& protocol) { (&protocol.cluster())->in_flight(); };

template <typename Engine>
concept has_transcript = requires(Engine& engine) {
  { engine.transcript() } -> std::same_as<Transcript&>;
};

template <typename Engine>
concept has_messages = requires(Engine& engine) { engine.drop(MessageId{}); };

template <typename Engine>
concept is_cluster = requires(Engine& engine) { as_cluster(engine); };

template <typename Protocol>
concept has_protocol_base = requires(Protocol& protocol) { as_protocol_base(protocol); };

template <typename Protocol>
concept has_client_restart = requires(Protocol& protocol) { protocol.on_client_restart(NodeId{}); };

// A Recorder of history/recorder.hpp. The name `history` is free for other uses.
template <typename Protocol>
concept has_recorder = requires(Protocol& protocol) { protocol.history.event_text(1); };

// Only a public one is checked, because a private one may be meant for a friend.
template <typename Protocol>
concept misdeclares_links_restored =
    requires { &Protocol::links_restored; } &&
    !requires(Protocol& protocol) { protocol.links_restored(); };
// clang-format on

/// The object that has the messages.
template <typename Protocol>
auto& engine_of(Protocol& protocol) {
  if constexpr (has_cluster<Protocol>) {
    return protocol.cluster();
  } else {
    return protocol;
  }
}

template <typename Protocol>
using EngineOf = std::remove_reference_t<decltype(engine_of(std::declval<Protocol&>()))>;

template <typename Protocol>
constexpr void check() {
  using Engine = EngineOf<Protocol>;
  static_assert(has_agrees<Protocol> || !declares_agrees<Protocol>,
                "A protocol's `agrees` must be a public `bool agrees() const`");
  static_assert(has_size<Protocol> || has_constant_size<Protocol> || !declares_size<Protocol>,
                "A protocol's `size` must be a public `std::size_t size() const`, which returns "
                "the number of servers");
  static_assert(can_crash<Protocol> || !(declares_crash<Protocol> || declares_restart<Protocol>),
                "A protocol with `crash` or `restart` needs both a public `void crash(NodeId)` and "
                "a public `void restart(NodeId)`");
  static_assert(has_network<Protocol> || !declares_network<Protocol>,
                "A protocol's `network` must be a public `Network& network()`");
  static_assert(has_cluster<Protocol> || !declares_cluster<Protocol>,
                "A protocol's `cluster` must be a public `Cluster<Message>& cluster()`");
  static_assert(has_transcript<Engine> || !declares_transcript<Engine>,
                "A protocol's `transcript` must be a public `Transcript& transcript()`, and a "
                "cluster() that has it must not be const");
  static_assert(has_messages<Engine> || !declares_drop<Engine>,
                "A protocol's `drop` must be a public `Disturbance drop(MessageId)`, and a "
                "cluster() that has it must not be const");
  static_assert(
      has_client_restart<Protocol> || !declares_on_client_restart<Protocol>,
      "A protocol's `on_client_restart` must be a public `void on_client_restart(NodeId)`");
  static_assert(!misdeclares_links_restored<Protocol>,
                "A protocol's `links_restored` must be `void links_restored()`");
}

}  // namespace distributed::simulation::protocol_members
