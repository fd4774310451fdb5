#include "stage/timeline/timeline.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../session/counter.hpp"

using namespace microsims;

namespace {

// Doubles the sum at 1.5 s and at 2.5 s, and ends at 4 s.
Timeline doubled_twice() {
  Timeline timeline{std::make_unique<Counter>(1)};
  timeline.advance(1500ms);
  timeline.append({"double", std::nullopt});
  timeline.advance(1000ms);
  timeline.append({"double", std::nullopt});
  timeline.advance(1500ms);
  return timeline;
}

double sum_of(const Model& model) {
  return model.controls().find("add")->number();
}

}  // namespace

TEST_CASE("A position says whether the commands at its time have been applied", "[timeline]") {
  Timeline timeline = doubled_twice();
  CHECK(timeline.end() == Timeline::Position{4000ms, 2});
  CHECK(timeline.position_at(2500ms) == Timeline::Position{2500ms, 2});
  timeline.go_to({2500ms, 1});
  CHECK(sum_of(timeline.model()) == 2);
  CHECK(timeline.next_stop() == Timeline::Position{2500ms, 2});
  timeline.go_to(timeline.next_stop());
  CHECK(sum_of(timeline.model()) == 4);
  CHECK(timeline.previous_stop() == Timeline::Position{2500ms, 1});
  CHECK(timeline.commands().size() == 2);
}

TEST_CASE("A timeline reports each jump once", "[timeline]") {
  Timeline timeline = doubled_twice();
  timeline.go_to(timeline.beginning());
  int jumps = 0;
  timeline.on_jump = [&] { ++jumps; };
  timeline.advance(3000ms);
  CHECK(jumps == 0);
  timeline.go_to(timeline.position_at(2000ms));
  CHECK(jumps == 1);
  timeline.append({"add", 9.0});
  timeline.swap_runs();
  CHECK(jumps == 2);
}

TEST_CASE("advance() stops where the model is idle, and wait_until() doesn't", "[timeline]") {
  Timeline timeline{std::make_unique<Counter>(1)};
  CHECK(timeline.advance(300ms));
  timeline.append({"on", false});
  CHECK_FALSE(timeline.can_advance());
  CHECK_FALSE(timeline.advance(1000ms));
  CHECK(timeline.now() == 300ms);
  timeline.wait_until(2000ms);
  CHECK(timeline.end() == Timeline::Position{2000ms, 1});
}

TEST_CASE("A copy keeps the position, and goes its own way", "[timeline]") {
  Timeline timeline = doubled_twice();
  timeline.go_to(timeline.position_at(2000ms));
  Timeline copy = timeline.copy();
  const Timeline waited = timeline.copy_until({3000ms, 1});
  timeline.append({"add", 9.0});

  CHECK(copy.position() == Timeline::Position{2000ms, 1});
  copy.go_to(copy.position_at(3000ms));
  CHECK(sum_of(copy.model()) == 4);
  CHECK(waited.end() == Timeline::Position{3000ms, 1});
  CHECK(sum_of(waited.model()) == 2);
}

TEST_CASE("A jump in a long run replays only a few seconds, even in the other run", "[timeline]") {
  Timeline timeline{std::make_unique<Counter>(1)};
  for (int move = 0; move < 500; ++move) {
    timeline.append({"add", 1.0 * move});
    timeline.advance(3s);
  }
  SECTION("As played") {}
  SECTION("After a fork and a swap") {
    timeline.go_to(timeline.position_at(1s));
    timeline.append({"double", std::nullopt});
    timeline.swap_runs();
  }
  for (Milliseconds at = 1499s; at > 0s; at -= 7s) {
    Counter::simulated = 0ms;
    timeline.go_to(timeline.position_at(at));
    CHECK(sum_of(timeline.model()) == static_cast<double>(at / 3s));
    CHECK(Counter::simulated <= 4s);
  }
}
