#pragma once
// Deterministic simulation testing: random options, requests and faults for any protocol that has
// the interface of simulation/cluster.hpp. A new protocol gets it from protocol_base.hpp.
//
//   Harness harness{[](Draw& draw) {
//     return SingleLeader{{.nodes = draw.number("nodes", 1u, 5u)}, draw.rng()};
//   }};
//   harness.operation("write", [](auto& db, Draw& draw) { db.write(draw.unique()); });
//   harness.invalid_call("crash node 99", [](auto& db, Draw&) { db.crash(99); });
//   harness.always("no follower is ahead", [](const auto& db) { return ...; });
//   harness.at_rest("every write has ended", [](const auto& db) { return ...; });
//   harness.sometimes("a failover happens", [](const auto& db) { return ...; });
//   std::cout << harness.search(10'000).text();   // the failure, or what was and wasn't tested
//
// random_runs.hpp lists the kinds of fault and the options. A seed decides a whole run:
//
//   1. It builds the cluster, sets the clocks within the option `clocks`, and enables a random
//      subset of the operations and kinds of fault.
//   2. It takes random steps: an operation, a fault, a repair or a wait. Every always() property is
//      checked after each step, and after each instant at which the cluster handles an event. In
//      most runs of a Cluster, the faults come from a chain of ambushes instead (see below), and in
//      some, a share of all messages is lost, delayed or duplicated.
//   3. The faults stop, and all links and nodes are repaired. The cluster must become settled().
//      Then agrees() and every at_rest() property must hold, and still hold a while later.
//   4. Each operation that was a request in step 2 is repeated with its last choices, and must
//      succeed. It gets two more tries than there are servers, so that its client can find the
//      leader, and no link loses messages. Then the cluster must settle and agree again.
//   5. In some runs of a ProtocolBase, one request is repeated once more, while the other clients
//      keep repeating theirs. It must succeed within `time_to_settle`, unless `allows_starvation`.
//      The harness tells clients apart by the node that an operation sends from.
//
// An ambush waits for a node to do something, such as to forward a request, answer a client, sync,
// or send a kind of message that it hasn't sent lately. It then crashes, pauses or cuts off that
// node, usually repairs the previous victim, and lets the next ambush begin. It may also hold the
// victim's messages, and deliver them several ambushes later, or pause the other servers until an
// earlier victim has timed out. So one leader after another fails within a round trip of what it has
// just done, and some lead twice. An ambush uses only the faults that the options allow.
//
// An operation is a request if you say how to tell its success. It also is one if it adds a call to
// the protocol's Recorder `history`, and then the call needs an answer. Failing both, it is one if
// a client of a ProtocolBase sends a message that gets a reply in a run without faults.
//
// A pause begins between two handlers, and lasts until a later step ends it. An operation that you
// call on a paused node runs at once, ahead of what has piled up.
//
// An invalid call must throw std::logic_error, and the run must go on exactly as it would have
// without that call. Any other exception is a failure, except that a history::Undecided makes the
// seed undecided. A failing run is shrunk until no step can be removed and no wait halved, and is
// reported with its transcript. A search also fails if it checks nothing: if it has no property, if
// nothing happens, if no recorded call is ever answered, if the protocol ignores every fault of some
// kind, or if it reads clocks whose bounds the test doesn't state.
//
// If the program ends during a search, as by a failed assert, the seed is printed to stderr. The
// search forks a child process for that, so it works only on POSIX systems.
//
// The cluster needs now(), next_event(), advance_to() and settled(). The harness uses the rest of
// the interface where it exists. If the cluster has size(), the nodes from that number on are
// clients, which crash only as protocol_base.hpp says. Pauses and drift need a Cluster, and offsets
// and disks a ProtocolBase. To keep a model of what should happen, derive a struct from it. A
// protocol that keeps its messages in cluster() has them disturbed there, but its links are left to
// your operations, because it has its own functions for them.
//
// Sources: J. Zhou et al., "FoundationDB: A Distributed Unbundled Transactional Key Value Store",
// SIGMOD 2021, section 4; A. Groce et al., "Swarm Testing", ISSTA 2012.

#include <concepts>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "draw.hpp"
#include "protocol_members.hpp"
#include "random_runs.hpp"

namespace distributed::simulation {

template <typename Protocol>
class Harness {
 public:
  using Action = std::function<void(Protocol&, Draw&)>;
  /// It may update a model that you keep in the cluster, but must not act on the cluster.
  using Property = std::function<Check(Protocol&)>;

  /// `make` builds a cluster from options that it draws.
  explicit Harness(std::function<Protocol(Draw&)> make, HarnessOptions options = {}) {
    protocol_members::check<Protocol>();
    test_.options = std::move(options);
    test_.traits = traits();
    const std::uint32_t most_events = test_.options.most_events_per_pace;
    test_.make = [build = std::move(make),
                  most_events](Draw& draw) -> std::unique_ptr<TestedCluster> {
      return std::make_unique<Adapter>(build, draw, most_events);
    };
    if constexpr (protocol_members::has_agrees<Protocol>) {
      test_.agrees = [](TestedCluster& cluster) { return unwrap(cluster).agrees(); };
    }
  }

  /// A client's request, a change of options, or a fault of your own.
  void operation(std::string name, Action action) {
    test_.operations.push_back({std::move(name), wrap(std::move(action))});
  }

  /// A request. `succeeded` says whether the latest one has been served.
  void operation(std::string name, Action action, Property succeeded) {
    test_.operations.push_back(
        {std::move(name), wrap(std::move(action)), wrap(std::move(succeeded))});
  }

  /// Exempts an operation from step 4, always or when `applies` holds. A pass prints the reason. A
  /// search throws std::invalid_argument if the reason is empty or no operation has this name.
  void may_fail(std::string operation, std::string reason, Property applies = {}) {
    test_.exemptions.push_back({std::move(operation), std::move(reason), wrap(std::move(applies))});
  }

  /// A call that the cluster must reject.
  void invalid_call(std::string name, Action action) {
    test_.invalid_calls.push_back({std::move(name), wrap(std::move(action))});
  }

  /// A safety property.
  void always(std::string name, Property holds) {
    test_.always.push_back({std::move(name), wrap(std::move(holds))});
  }

  /// A property of the cluster once it has been repaired and has settled.
  void at_rest(std::string name, Property holds) {
    test_.at_rest.push_back({std::move(name), wrap(std::move(holds))});
  }

  /// A situation that some seed must reach, such as a change of leader, or else the search fails.
  /// It is looked for whenever always() is checked, and a pass says how many seeds reached it.
  void sometimes(std::string name, Property is_reached) {
    test_.sometimes.push_back({std::move(name), wrap(std::move(is_reached))});
  }

  /// Runs after the harness's own repairs, to undo other faults or to start a failover. It runs
  /// again after the fresh requests.
  void repair(Action action) { test_.repair = wrap(std::move(action)); }

  /// For protocols that promise to settle, or to agree, only under some options.
  void settles_if(Property is_promised) { test_.promises_rest = wrap(std::move(is_promised)); }
  void agrees_if(Property is_promised) { test_.promises_agreement = wrap(std::move(is_promised)); }

  /// The cluster's state in words. A failure ends with it, and a rejected call must not change it.
  void state(std::function<std::string(Protocol&)> describe) {
    test_.state = wrap(std::move(describe));
  }

  /// Runs one seed. The same seed gives the same result, as long as the test is unchanged. Use
  /// search(1, seed) to tell an undecided run from a pass. One seed needn't reach any situation.
  std::optional<Failure> run(std::uint64_t seed) const {
    std::optional<Failure> failure = search(1, seed).failure;
    if (failure && failure->kind == Failure::Kind::never_reached) return std::nullopt;
    return failure;
  }

  /// Runs `seeds` consecutive seeds, and stops at the first failure.
  SearchResult search(std::uint64_t seeds, std::uint64_t first_seed = 1) const {
    return run_seeds(test_, seeds, first_seed);
  }

 private:
  using Engine = protocol_members::EngineOf<Protocol>;
  static constexpr bool has_crashes = protocol_members::can_crash<Protocol>;
  static constexpr bool has_messages = protocol_members::has_messages<Engine>;

  static constexpr bool is_cluster = protocol_members::is_cluster<Engine>;
  static constexpr bool has_base = protocol_members::has_protocol_base<Protocol>;

  static constexpr ProtocolTest::Traits traits() {
    ProtocolTest::Traits traits{.is_cluster = is_cluster, .has_local_time = has_base};
    if constexpr (has_base) {
      using Base = std::remove_reference_t<decltype(protocol_members::as_protocol_base(
          std::declval<Protocol&>()))>;
      traits.has_disk = Base::has_disk_;
      // Otherwise, a client would lose its timers but go on waiting for them.
      traits.has_mortal_clients =
          Base::has_memory_ || protocol_members::has_client_restart<Protocol>;
    }
    return traits;
  }

  struct Adapter final : TestedCluster {
    Engine& engine() const { return protocol_members::engine_of(protocol); }
    auto& cluster() const requires is_cluster { return protocol_members::as_cluster(engine()); }
    auto& base() const requires has_base { return protocol_members::as_protocol_base(protocol); }

    Adapter(const std::function<Protocol(Draw&)>& make, Draw& draw,
            [[maybe_unused]] std::uint32_t most_events)
        : protocol(make(draw)) {
      if constexpr (requires { engine().limit_events_per_instant(most_events); }) {
        engine().limit_events_per_instant(most_events);
      }
    }

    Time now() const override { return protocol.now(); }
    Time next_event() const override { return protocol.next_event(); }
    void advance_to(Time time) override { protocol.advance_to(time); }
    bool settled() const override { return protocol.settled(); }

    std::size_t servers() const override {
      if constexpr (protocol_members::has_size<Protocol>) {
        return static_cast<std::size_t>(protocol.size());
      } else if constexpr (protocol_members::has_constant_size<Protocol>) {
        return Protocol::size;
      } else {
        return protocol.network().size();
      }
    }
    Network* network() override {
      if constexpr (protocol_members::has_network<Protocol>) return &protocol.network();
      return nullptr;
    }
    Transcript* transcript() override {
      if constexpr (protocol_members::has_transcript<Engine>) {
        return &engine().transcript();
      }
      return nullptr;
    }
    bool can_crash() const override { return has_crashes; }
    // The network comes first, because it decides who gets messages, whatever up() may claim.
    std::optional<bool> up([[maybe_unused]] NodeId node) const override {
      if constexpr (protocol_members::has_network<Protocol>) {
        return protocol.network().up(node);
      } else if constexpr (protocol_members::has_up<Protocol>) {
        return protocol.up(node);
      } else {
        return std::nullopt;
      }
    }
    void crash([[maybe_unused]] NodeId node) override {
      if constexpr (has_crashes) protocol.crash(node);
    }
    void restart([[maybe_unused]] NodeId node) override {
      if constexpr (has_crashes) protocol.restart(node);
    }

    std::optional<std::uint64_t> messages_sent() const override {
      if constexpr (requires { engine().messages_sent(); }) {
        return engine().messages_sent();
      }
      return std::nullopt;
    }
    std::uint64_t events_handled() const override {
      if constexpr (requires { protocol.events_handled(); }) return protocol.events_handled();
      return 0;
    }
    std::size_t events_pending() const override {
      if constexpr (requires { protocol.events_pending(); }) return protocol.events_pending();
      return 0;
    }
    std::vector<Flight> in_flight() const override {
      std::vector<Flight> flights;
      if constexpr (has_messages) {
        for (const Flight& flight : engine().in_flight()) {
          if (!flight.lost()) flights.push_back(flight);
        }
      }
      return flights;
    }
    bool drop([[maybe_unused]] MessageId message) override {
      if constexpr (has_messages) return is_done([&] { return engine().drop(message); });
      return false;
    }
    bool delay([[maybe_unused]] MessageId message, [[maybe_unused]] Time by) override {
      if constexpr (has_messages) return is_done([&] { return engine().delay(message, by); });
      return false;
    }
    bool duplicate([[maybe_unused]] MessageId message, [[maybe_unused]] Time behind) override {
      if constexpr (has_messages)
        return is_done([&] { return engine().duplicate(message, behind); });
      return false;
    }
    template <typename Disturb>
    static bool is_done(Disturb disturb) {
      if constexpr (std::same_as<decltype(disturb()), Disturbance>) {
        return disturb() == Disturbance::done;
      } else {
        disturb();
        return true;
      }
    }

    const Network* nodes() const override {
      if constexpr (is_cluster) return &cluster().network();
      return nullptr;
    }
    void list_envelopes([[maybe_unused]] std::vector<Envelope>& envelopes) const override {
      if constexpr (is_cluster) {
        cluster().visit_in_flight([&](const Flight& flight, [[maybe_unused]] const auto& kind) {
          std::uint32_t number = 0;
          if constexpr (requires { static_cast<std::uint32_t>(kind); }) {
            number = static_cast<std::uint32_t>(kind);
          }
          envelopes.push_back({flight.id, flight.from, flight.to, flight.arrives_at, number,
                               flight.lost(), flight.copy_of != 0});
        });
      }
    }
    void outlast_cuts([[maybe_unused]] MessageId message) override {
      if constexpr (is_cluster) cluster().outlast_cuts(message);
    }
    void deliver_after([[maybe_unused]] MessageId message, [[maybe_unused]] Time wait) override {
      if constexpr (is_cluster) {
        if (cluster().hold(message) == Disturbance::done) cluster().release(message, wait);
      }
    }
    void pause([[maybe_unused]] NodeId node) override {
      if constexpr (is_cluster) cluster().pause(node);
    }
    std::size_t resume([[maybe_unused]] NodeId node, [[maybe_unused]] Backlog order) override {
      if constexpr (is_cluster) return cluster().resume(node, order);
      return 0;
    }
    void set_clock([[maybe_unused]] NodeId node, [[maybe_unused]] const NodeClock& clock) override {
      if constexpr (is_cluster) cluster().set_clock(node, clock);
    }

    node_state::Probe& probe() override {
      if constexpr (has_base) return base().probe_;
      return unused_probe;
    }
    node_state::Unsynced unsynced([[maybe_unused]] NodeId node) const override {
      if constexpr (has_base) return base().states_.at(node).unsynced;
      return {};
    }
    void keep_unsynced([[maybe_unused]] NodeId node,
                       [[maybe_unused]] std::uint64_t writes) override {
      if constexpr (has_base) {
        auto& state = base().states_.at(node);
        state.synced = writes == state.unsynced.writes ? state.written : state.torn.value();
      }
    }
    void crash_client([[maybe_unused]] NodeId client) override {
      if constexpr (has_base) base().crash_client(client);
    }

    std::optional<bool> has_answers() const override {
      if constexpr (protocol_members::has_recorder<Protocol>) return protocol.history.has_answers();
      return std::nullopt;
    }
    std::size_t recorded_calls() const override {
      if constexpr (protocol_members::has_recorder<Protocol>)
        return protocol.history.calls().size();
      return 0;
    }
    bool is_answered([[maybe_unused]] std::size_t call) const override {
      if constexpr (protocol_members::has_recorder<Protocol>) {
        // A protocol may have started a new history since the call.
        return call >= recorded_calls() || protocol.history.calls()[call].result() != nullptr;
      }
      return false;
    }
    std::vector<std::string> history_after([[maybe_unused]] std::size_t events) const override {
      std::vector<std::string> lines;
      if constexpr (protocol_members::has_recorder<Protocol>) {
        for (auto last = static_cast<std::int64_t>(events); last < protocol.history.clock();
             ++last) {
          lines.push_back(protocol.history.event_text(last + 1));
        }
      }
      return lines;
    }

    mutable Protocol protocol;  // so that its queries work even if they aren't const
    node_state::Probe unused_probe;
  };

  static Protocol& unwrap(TestedCluster& cluster) {
    return static_cast<Adapter&>(cluster).protocol;
  }

  template <typename Result, typename... Arguments>
  static std::function<Result(TestedCluster&, Arguments...)> wrap(
      std::function<Result(Protocol&, Arguments...)> function) {
    if (!function) return {};
    return [call = std::move(function)](TestedCluster& cluster, Arguments... arguments) {
      return call(unwrap(cluster), arguments...);
    };
  }

  ProtocolTest test_;
};

template <typename Make>
Harness(Make) -> Harness<std::invoke_result_t<Make, Draw&>>;
template <typename Make>
Harness(Make, HarnessOptions) -> Harness<std::invoke_result_t<Make, Draw&>>;

}  // namespace distributed::simulation
