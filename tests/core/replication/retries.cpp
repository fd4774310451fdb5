#include "replication/retries.hpp"

#include <catch2/catch_test_macros.hpp>

TEST_CASE("A request that was never added has no timer", "[replication]") {
  distributed::replication::Retries retries;
  CHECK_FALSE(retries.take_due(0, 0));
  retries.add(3);
  CHECK_FALSE(retries.take_due(1'000'000, 0));
}

TEST_CASE("A request's timer counts once, even if it fires late", "[replication]") {
  struct {
    distributed::simulation::Time now() const { return 10; }
    void set_timer(std::uint32_t, distributed::simulation::Time, std::uint64_t) {}
  } simulation;
  distributed::replication::Retries retries;
  retries.add(3);
  retries.set_timer(simulation, 0, 3, 5);
  CHECK_FALSE(retries.take_due(3, 14));
  CHECK(retries.take_due(3, 100));
  CHECK_FALSE(retries.take_due(3, 100));
}
