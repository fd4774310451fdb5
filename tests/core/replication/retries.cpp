#include "replication/retries.hpp"

#include <catch2/catch_test_macros.hpp>

#include "simulation/protocol_base.hpp"

TEST_CASE("A request that was never added has no timer", "[replication]") {
  distributed::replication::Retries retries;
  CHECK_FALSE(retries.take_due(0, 0));
  retries.add(3);
  CHECK_FALSE(retries.take_due(1'000'000, 0));
}

TEST_CASE("A request's timer counts once, even if it fires late", "[replication]") {
  struct {
    distributed::simulation::Time now() const { return 10; }
    distributed::simulation::Time timer_due(std::uint32_t, distributed::simulation::Time delay) {
      return now() + delay;
    }
    void set_timer(std::uint32_t, distributed::simulation::Time, std::uint64_t) {}
    void cancel_timer(std::uint32_t, std::uint64_t) {}
  } simulation;
  distributed::replication::Retries retries;
  retries.add(3);
  retries.set_timer(simulation, 0, 3, 5);
  CHECK_FALSE(retries.take_due(3, 14));
  CHECK(retries.take_due(3, 100));
  CHECK_FALSE(retries.take_due(3, 100));
}

namespace retries_test {

using namespace distributed::simulation;

struct Silence {
  enum class Kind : std::uint8_t { none };
  Kind kind = Kind::none;
};

// It resends one request every 500 ms. Each time, it first sets a timer that it then replaces.
struct Resender : ProtocolBase<Resender, Silence> {
  Resender() : ProtocolBase(1, 0, Latency::constant(1), distributed::Generator{1}) {}
  void start() {
    retries.add(7);
    retries.set_timer(simulation_, 0, 7, milliseconds(450));
    retries.set_timer(simulation_, 0, 7, milliseconds(500));
  }
  void timer(NodeId, std::uint64_t) {
    if (!retries.take_due(7, now())) return;
    resent_at.push_back(local_time(0));
    start();
  }
  void receive(NodeId, NodeId, const Silence&) {}
  distributed::replication::Retries retries;
  std::vector<Time> resent_at;
};

TEST_CASE("A request is resent on its node's clock, even if that is set after the first timer",
          "[replication]") {
  for (const double drift : {-0.5, -0.0001, 0.0, 0.0001, 0.5}) {
    for (const bool starts_first : {false, true}) {
      CAPTURE(drift, starts_first);
      Resender client;
      if (starts_first) client.start();
      client.set_clock(0, {.drift = drift});
      if (!starts_first) client.start();
      client.advance_to(seconds(10.1 / (1 + drift)));
      REQUIRE(client.resent_at.size() == 20);
      CHECK(client.resent_at.front() / 1000 == 500);
      CHECK(client.resent_at.back() / 1000 == 10'000);
    }
  }
}

}  // namespace retries_test
