#include "history/linearizability.hpp"

#include <catch2/catch_test_macros.hpp>
#include <stdexcept>

#include "histories.hpp"
#include "history/eventual.hpp"
#include "history/sequential.hpp"

using namespace distributed::history;

TEST_CASE("Reads see the write that ended before they began", "[history]") {
  const Operation write{.client = 0, .kind = Operation::write, .value = 1, .call = 0, .answer = 10};
  Operation read{.client = 1, .kind = Operation::read, .value = 0, .call = 12, .answer = 20};
  CHECK_FALSE(is_linearizable({write, read}));
  read.value = 1;
  CHECK(linearization({write, read}) == std::vector<std::size_t>{0, 1});
  read.value = 0;
  read.call = 5;  // while it was written
  CHECK(linearization({write, read}) == std::vector<std::size_t>{1, 0});
}

TEST_CASE("Once a read has seen a write, no later read may miss it", "[history]") {
  const Operation write{
      .client = 0, .kind = Operation::write, .value = 1, .call = 0, .answer = 100};
  const Operation seen{.client = 1, .kind = Operation::read, .value = 1, .call = 10, .answer = 20};
  const Operation missed{
      .client = 2, .kind = Operation::read, .value = 0, .call = 30, .answer = 40};
  CHECK_FALSE(is_linearizable({write, seen, missed}));
  CHECK(is_linearizable({write, missed}));
}

TEST_CASE("A write without an answer may have taken effect, or not", "[history]") {
  const Operation write{.client = 0, .kind = Operation::write, .value = 1, .call = 0};
  Operation read{.client = 1, .kind = Operation::read, .value = 0, .call = 50, .answer = 60};
  CHECK(is_linearizable({write, read}));
  read.value = 1;
  CHECK(is_linearizable({write, read}));
  CHECK(is_linearizable({write}));
  CHECK(is_linearizable({}));
}

TEST_CASE("If there is an order, reads see the last write in it", "[history]") {
  distributed::Generator rng{11};
  int found = 0;
  for (int round = 0; round < 5000; ++round) {
    const History history = histories::any_history(rng, 8, 3, 2, round % 3 == 0);
    const auto order = linearization(history);
    if (!order) continue;
    ++found;
    std::uint32_t values[2] = {};
    bool legal = true;
    for (const std::size_t place : *order) {
      std::uint32_t& value = values[history[place].key];
      if (history[place].kind == Operation::write) value = history[place].value;
      legal = legal && value == history[place].value;
    }
    CHECK(legal);
  }
  CHECK(found > 1000);
}

TEST_CASE("A read may be as old as the bound says, and no older", "[history]") {
  const Operation first{0, Operation::write, 0, 1, 0, 10},
      second{0, Operation::write, 0, 2, 50, 60};
  const History history{first, second, {1, Operation::read, 0, 1, 100, 110}};
  CHECK_FALSE(has_bounded_staleness(history, 0));
  CHECK_FALSE(has_bounded_staleness(history, 39));
  CHECK(has_bounded_staleness(history, 40));
}

TEST_CASE("Two hundred operations of five clients on a real register are linearizable",
          "[history]") {
  distributed::Generator rng{13};
  for (int round = 0; round < 20; ++round) {
    // Each takes effect at an instant of its own, somewhere within.
    std::vector<std::pair<std::int64_t, Operation>> by_effect;
    std::vector<std::int64_t> free(5);
    for (std::uint32_t i = 0; i < 200; ++i) {
      Operation operation{
          .client = i % 5,
          .kind = distributed::uniform_below(rng, 2) ? Operation::write : Operation::read,
          .value = i + 1};
      operation.call = free[i % 5] + 1 + distributed::uniform_below(rng, 20);
      operation.answer = operation.call + 2 + distributed::uniform_below(rng, 100);
      const auto effect =
          operation.call + distributed::uniform_below(
                               rng, static_cast<std::uint32_t>(operation.answer - operation.call));
      free[i % 5] = operation.answer;
      by_effect.emplace_back(effect, operation);
    }
    std::stable_sort(by_effect.begin(), by_effect.end(),
                     [](const auto& a, const auto& b) { return a.first < b.first; });
    History history;
    std::uint32_t value = 0;
    for (auto& [effect, operation] : by_effect) {
      if (operation.kind == Operation::write) value = operation.value;
      operation.value = value;
      history.push_back(operation);
    }
    CHECK(is_linearizable(history));
  }
}

TEST_CASE("Invalid histories are refused", "[history]") {
  CHECK_THROWS_AS(is_linearizable({{.call = 5, .answer = 4}}), std::invalid_argument);
  CHECK_THROWS_AS(is_linearizable({{.call = 0, .answer = 9}, {.call = 5, .answer = 12}}),
                  std::invalid_argument);
  CHECK_THROWS_AS(is_linearizable({{.call = 0}, {.call = 5, .answer = 12}}), std::invalid_argument);
}

TEST_CASE("Operations at the same instant are concurrent, except those of one client",
          "[history]") {
  const Operation write{0, Operation::write, 0, 1, 5, 5};
  CHECK(is_linearizable({write, {1, Operation::read, 0, 0, 5, 5}}));
  CHECK(is_linearizable({write, {1, Operation::read, 0, 1, 5, 5}}));
  CHECK_FALSE(is_linearizable({write, {1, Operation::read, 0, 0, 6, 6}}));
  CHECK_FALSE(is_linearizable({write, {0, Operation::read, 0, 0, 5, 5}}));
  CHECK(is_linearizable({{0, Operation::read, 0, 0, 5, 5}, write}));
  // Each register has an order, but each client read after it had written.
  CHECK_FALSE(is_linearizable({write,
                               {0, Operation::read, 1, 0, 5, 5},
                               {1, Operation::write, 1, 1, 5, 5},
                               {1, Operation::read, 0, 0, 5, 5}}));
}

TEST_CASE("A coarse clock makes no history worse, and checkers judge what it shows", "[history]") {
  distributed::Generator rng{14};
  int lenient = 0, instants = 0;
  for (int round = 0; round < 60'000 / histories::share; ++round) {
    const History fine = histories::any_history(rng, 8, 3, 2, round % 3 == 0, round % 4 == 0);
    const History history = histories::coarse(fine, 2 + round % 5);
    const bool linear = is_linearizable(history), sequential = is_sequentially_consistent(history);
    const bool right =
        linear == histories::linearizable(history) &&
        sequential == histories::sequential(history) &&
        has_consistent_prefix(history) == histories::prefix(history) &&
        has_bounded_staleness(history, 1) == histories::stale_by_at_most(history, 1) &&
        (!is_linearizable(fine) || linear) && (!linear || sequential) &&
        (!is_sequentially_consistent(fine) || sequential) &&
        (!linear || is_eventually_consistent(history, round % 4));
    if (!right) FAIL(histories::text(history));
    lenient += linear && !is_linearizable(fine);
    for (const Operation& operation : history) instants += operation.call == operation.answer;
  }
  CHECK(lenient > 100 / histories::share);
  CHECK(instants > 10'000 / histories::share);
}

TEST_CASE("A search that takes too long says so, and is never wrong", "[history]") {
  // Each of many clients writes at the same time as all others, and no order explains the reads.
  History history;
  for (std::uint32_t client = 0; client < 24; ++client) {
    history.push_back({client, Operation::write, 0, client + 1, 0, 10});
  }
  for (const std::uint32_t value : {1u, 2u, 1u}) {
    const auto call = static_cast<std::int64_t>(20 * history.size());
    history.push_back({30, Operation::read, 0, value, call, call + 10});
  }
  const Verdict verdict = decide_linearizable(history, 5000);
  CHECK(verdict.answer == Verdict::undecided);
  CHECK(verdict.text() == "undecided after 5000 states");
  CHECK_THROWS_AS(verdict.is_yes(), std::runtime_error);
  CHECK(decide_sequentially_consistent(history, 5000).answer == Verdict::undecided);

  distributed::Generator rng{15};
  int undecided = 0;
  for (int round = 0; round < 5000; ++round) {
    const History some = histories::any_history(rng, 10, 4, 2);
    for (const std::size_t most : {0u, 1u, 3u, 1000u}) {
      const Verdict linear = decide_linearizable(some, most);
      undecided += linear.answer == Verdict::undecided;
      CHECK(linear.states <= most);
      if (linear.answer != Verdict::undecided) CHECK(linear.is_yes() == is_linearizable(some));
      if (most == 1000) CHECK(linear.answer != Verdict::undecided);
    }
  }
  CHECK(undecided > 500);
}

TEST_CASE("A register that uses up the limit doesn't hide a stale read of another", "[history]") {
  History history;
  const auto add = [&](Operation::Kind kind, std::uint32_t key, std::uint32_t value) {
    const auto now = static_cast<std::int64_t>(2 * history.size());
    history.push_back({0, kind, key, value, now, now + 1});
  };
  for (std::uint32_t value = 1; value <= 100; ++value) add(Operation::write, 0, value);
  add(Operation::write, 1, 1);
  CHECK(decide_linearizable(history, 50).text() == "undecided after 50 states");
  add(Operation::read, 1, 0);
  CHECK(decide_linearizable(history, 50).text() == "no");
}
