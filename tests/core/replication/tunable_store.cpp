#include "replication/tunable_store.hpp"

#include <catch2/catch_test_macros.hpp>
#include <stdexcept>
#include <vector>

#include "history/guarantees.hpp"
#include "history/levels.hpp"
#include "random/distributions.hpp"

namespace tunable_store_tests {

using namespace distributed;
using namespace distributed::replication;
using history::Operation;
using simulation::Latency, simulation::milliseconds, simulation::seconds;

namespace {

constexpr NodeId nodes = 3, clients = 3;
constexpr int fault_free = -1;

simulation::Network network(const Latency& between_nodes) {
  simulation::Network network(nodes + clients, between_nodes);
  for (NodeId client = nodes; client < nodes + clients; ++client) {
    for (NodeId node = 0; node < nodes; ++node) {
      network.set_latency(client, node, Latency::constant(milliseconds(5)));
      network.set_latency(node, client, Latency::constant(milliseconds(5)));
    }
  }
  return network;
}

// Clients that call any node as soon as they can, or a little later, and perhaps one message that is
// dropped, delayed or doubled.
TunableStore run(std::uint64_t seed, Service service, std::uint32_t keys, int disturbed) {
  TunableStore store(network(Latency::uniform(milliseconds(10), milliseconds(300))), nodes,
                     milliseconds(30), Generator{seed});
  Generator rng{seed + 1000};
  std::size_t last[clients] = {};
  for (int step = 0; step < 60; ++step) {
    const NodeId client = uniform_below(rng, clients);
    const bool free =
        store.calls().empty() || last[client] == 0 || store.calls()[last[client] - 1].answered();
    if (free && store.calls().size() < 24) {
      last[client] =
          1 + store.call({.client = nodes + client,
                          .node = uniform_below(rng, nodes),
                          .kind = uniform_below(rng, 2) == 0 ? Operation::write : Operation::read,
                          .key = uniform_below(rng, keys),
                          .service = service});
    }
    if (step == disturbed && !store.in_flight().empty()) {
      const auto flying = store.in_flight();
      const auto message = flying[uniform_below(rng, static_cast<std::uint32_t>(flying.size()))].id;
      const std::uint32_t how = uniform_below(rng, 3);
      if (how == 0) store.drop(message);
      if (how == 1) store.delay(message, milliseconds(300));
      if (how == 2) store.duplicate(message, milliseconds(50));
    }
    store.advance_to(store.now() + milliseconds(uniform_below(rng, 30)));
  }
  store.advance_to(store.now() + seconds(10));
  return store;
}

}  // namespace

TEST_CASE("The checkers find that a store keeps its promises, whatever happens to a message",
          "[replication]") {
  constexpr struct {
    Service service;
    std::size_t level;
  } promises[] = {
      {Service::strong, 0}, {Service::causal, 1}, {Service::session, 1}, {Service::eventual, 8}};
  for (const auto& [service, level] : promises) {
    int no_more = 0;
    for (std::uint64_t seed = 0; seed < 400; ++seed) {
      const int disturbed = seed % 2 == 0 ? fault_free : static_cast<int>(seed / 2 % 60);
      TunableStore store = run(seed, service, 1, disturbed);
      INFO("service " << static_cast<int>(service) << ", seed " << seed);
      REQUIRE(store.converged());
      const unsigned judged = history::judge(store.history());
      REQUIRE((judged >> level & 1) == 1);
      no_more += (judged & 1) == 0;
      // A read from any node now returns the last value.
      const simulation::Time rest = store.now();
      for (NodeId node = 0; node < nodes; ++node) {
        store.call({.client = nodes + node, .node = node, .service = Service::eventual});
      }
      store.advance_to(rest + seconds(1));
      REQUIRE((history::judge(store.history(), rest) >> 8 & 1) == 1);
    }
    CHECK((no_more > 100) == (level > 0));
  }
}

TEST_CASE("An answer can overtake its question in sessions, but not with causal consistency",
          "[replication]") {
  for (const Service service : {Service::session, Service::causal}) {
    auto links = network(Latency::constant(milliseconds(10)));
    links.set_latency(0, 2, Latency::constant(milliseconds(500)));
    TunableStore store(links, nodes, 0, Generator{1});
    const auto call = [&](NodeId client, NodeId node, Operation::Kind kind, std::uint32_t key) {
      store.call({nodes + client, node, kind, key, service});
      store.advance_to(store.now() + milliseconds(30));
      return store.calls().back().write;
    };
    call(0, 0, Operation::write, 0);
    CHECK(call(1, 1, Operation::read, 0) == 1);
    call(1, 1, Operation::write, 1);
    const bool causal = service == Service::causal;
    CHECK(call(2, 2, Operation::read, 1) == (causal ? 0 : 2));
    CHECK(call(2, 2, Operation::read, 0) == 0);
    CHECK(history::is_pram_consistent(store.history()));
    CHECK(history::is_causally_consistent(store.history()) == causal);
  }
}

TEST_CASE("A strong call takes two rounds through a majority, the others one to their node",
          "[replication]") {
  TunableStore store(network(Latency::constant(milliseconds(40))), nodes, milliseconds(100),
                     Generator{1});
  const auto took = [&](Operation::Kind kind, Service service) {
    const std::size_t place = store.call({.client = 3, .kind = kind, .service = service});
    store.advance_to(store.now() + seconds(1));
    return store.calls()[place].answered_at - store.calls()[place].sent_at;
  };
  CHECK(took(Operation::write, Service::eventual) == milliseconds(10));
  CHECK(took(Operation::write, Service::strong) == milliseconds(10 + 80 + 80));
  CHECK(took(Operation::read, Service::strong) == milliseconds(10 + 80));  // all have it
  CHECK(took(Operation::read, Service::causal) == milliseconds(10));
}

TEST_CASE("A write that is answered at once is sent to each other node once", "[replication]") {
  TunableStore store(network(Latency::constant(milliseconds(40))), nodes, milliseconds(100),
                     Generator{1});
  store.call({.client = 3, .kind = Operation::write});
  store.advance_to(seconds(5));
  CHECK(store.messages_sent() == 2 + 2 * 2);  // round trips: for the client, and for two nodes
}

TEST_CASE("A write is held back at its node until it is sent on", "[replication]") {
  TunableStore store(network(Latency::constant(milliseconds(40))), nodes, milliseconds(100),
                     Generator{1});
  store.call({.client = 3, .kind = Operation::write});
  CHECK_FALSE(store.is_held_back(1));
  store.advance_to(milliseconds(5));
  CHECK(store.is_held_back(1));
  store.advance_to(milliseconds(104));
  CHECK(store.is_held_back(1));
  store.advance_to(milliseconds(105));
  CHECK_FALSE(store.is_held_back(1));
}

TEST_CASE("A node that is alone answers calls that need no other node", "[replication]") {
  TunableStore store(network(Latency::constant(milliseconds(40))), nodes, milliseconds(100),
                     Generator{1});
  StoreCall call{.client = 3, .node = 0, .kind = Operation::write, .service = Service::session};
  CHECK(store.answers_alone(call));
  store.call(call);
  store.advance_to(milliseconds(20));
  call.kind = Operation::read;
  CHECK(store.answers_alone(call));
  call.node = 1;  // which lacks what the client wrote
  CHECK_FALSE(store.answers_alone(call));
  call.service = Service::eventual;
  CHECK(store.answers_alone(call));
  call.service = Service::strong;
  CHECK_FALSE(store.answers_alone(call));
  CHECK(store.calls().size() == 1);
}

TEST_CASE("A node that was cut off catches up, and calls that waited are answered",
          "[replication]") {
  TunableStore store(network(Latency::constant(milliseconds(40))), nodes, milliseconds(100),
                     Generator{1});
  store.cut_off(2, true);
  store.call({.client = 3, .node = 0, .kind = Operation::write});
  const std::size_t waits = store.call({.client = 4, .node = 2, .service = Service::strong});
  store.advance_to(seconds(5));
  CHECK_FALSE(store.calls()[waits].answered());
  CHECK(store.latest(1) == 1);
  CHECK(store.latest(2) == 0);
  CHECK(store.next_event() == simulation::never);
  store.cut_off(2, false);
  store.advance_to(seconds(6));
  CHECK(store.calls()[waits].write == 1);
  CHECK(store.latest(2) == 1);
  CHECK(store.settled());
}

TEST_CASE("A store of more nodes than it has bits is refused", "[replication]") {
  const simulation::Network network(40, simulation::Latency::constant(1));
  CHECK_THROWS_AS(TunableStore(network, 33, 0, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(TunableStore(network, 0, 0, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(
      TunableStore(simulation::Network(3, simulation::Latency::constant(1)), 4, 0, Generator{1}),
      std::invalid_argument);
  TunableStore store(network, 32, 0, Generator{1});
  store.call(
      {.client = 32, .node = 31, .kind = history::Operation::write, .service = Service::strong});
  store.advance_to(simulation::seconds(1));
  CHECK(store.calls()[0].answered());
  CHECK(store.converged());
}

TEST_CASE("A store resumes after a restart, and when a link is restored", "[replication]") {
  TunableStore store(simulation::Network(3, Latency::constant(1000)), 2, 0, Generator{1});
  store.network().cut(0, 1);
  store.crash(0);
  store.call({.client = 2, .kind = Operation::write});
  store.advance_to(seconds(5));
  CHECK(store.settled());
  store.restart(0);
  store.advance_to(seconds(10));
  CHECK(store.calls()[0].answered_at == seconds(5) + milliseconds(2));
  CHECK_FALSE(store.agrees());
  store.network().restore(0, 1);
  store.advance_to(seconds(100));
  CHECK(store.latest(1) == 1);
  CHECK(store.settled());
}

}  // namespace tunable_store_tests
