#include "replication/retries.hpp"

#include <catch2/catch_test_macros.hpp>

TEST_CASE("A request that was never added has no timer", "[replication]") {
  distributed::replication::Retries retries;
  CHECK_FALSE(retries.take_due(0, 0));
  retries.add(3);
  CHECK_FALSE(retries.take_due(1'000'000, 0));
}
