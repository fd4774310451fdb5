#include "workload/sequential_store.hpp"

#include <catch2/catch_test_macros.hpp>

#include "changed.hpp"

namespace workload_test {

TEST_CASE("seq-kv serves stale reads, but never goes back in time for a node", "[workload]") {
  SequentialStore store;
  const auto write = [](int value) {
    return Body::of("write").with("key", 7).with("value", value);
  };
  const auto cas = [](int from, int to) {
    return Body::of("cas").with("key", 7).with("from", from).with("to", to);
  };
  const Body read = Body::of("read").with("key", 7);
  for (int value = 1; value <= 3; ++value) store.answer(0, write(value), 0);

  CHECK(store.answer(0, read, 0).number("value") == 3);
  CHECK(store.answer(1, read, 0).number("code") == error_code::key_does_not_exist);
  CHECK(store.answer(1, read, 2).number("value") == 2);
  CHECK(store.answer(1, read, 0).number("value") == 2);

  SECTION("a cas that changes nothing can be stale too") {
    CHECK(store.answer(1, cas(2, 2), 0).type() == "cas_ok");
  }
  SECTION("a cas that would change something runs on the latest version") {
    CHECK(store.answer(1, cas(2, 9), 0).number("code") == error_code::precondition_failed);
    CHECK(store.answer(1, read, 0).number("value") == 3);
  }
  SECTION("writing another key brings a node up to date") {
    store.answer(1, Body::of("write").with("key", 8).with("value", 1), 0);
    CHECK(store.answer(1, read, 0).number("value") == 3);
  }
}

}  // namespace workload_test
