#include "history/precedence.hpp"

#include <catch2/catch_test_macros.hpp>

#include "random/distributions.hpp"

using distributed::history::Precedence;

TEST_CASE("An order knows all that follows from its pairs", "[history]") {
  distributed::Generator rng{31};
  for (int round = 0; round < 200; ++round) {
    const std::size_t size = 2 + distributed::uniform_below(rng, 90);
    Precedence order(size);
    std::vector<std::vector<bool>> before(size, std::vector<bool>(size));
    for (std::size_t i = 0; i < size; ++i) {
      const std::size_t a = distributed::uniform_below(rng, static_cast<std::uint32_t>(size));
      const std::size_t b = distributed::uniform_below(rng, static_cast<std::uint32_t>(size));
      order.put(a, b);
      before[a][b] = true;
    }
    for (std::size_t k = 0; k < size; ++k) {
      for (std::size_t i = 0; i < size; ++i) {
        if (!before[i][k]) continue;
        for (std::size_t j = 0; j < size; ++j) before[i][j] = before[i][j] || before[k][j];
      }
    }
    bool cycle = false, right = true;
    for (std::size_t i = 0; i < size; ++i) cycle = cycle || before[i][i];
    for (std::size_t i = 0; i < size; ++i) {
      for (std::size_t j = 0; j < size; ++j) right = right && order.before(i, j) == before[i][j];
    }
    CHECK(right);
    CHECK(order.contradictory() == cycle);
  }
}

TEST_CASE("Forgetting a thing keeps what was known through it", "[history]") {
  Precedence order(70);
  order.put(3, 68);
  order.put(68, 69);
  order.forget(68);
  CHECK(order.before(3, 69));
  CHECK_FALSE(order.before(3, 68));
  CHECK_FALSE(order.before(68, 69));
}

TEST_CASE("between() finds the last thing that is before one and not before the other",
          "[history]") {
  Precedence order(80);
  for (const std::size_t thing : {1, 2, 70}) order.put(thing, 79);
  order.put(70, 78);
  const std::vector<std::uint64_t> some{0b110, ~std::uint64_t{0}};
  CHECK(order.between(some, 78, 79) == 2);
  CHECK(order.between(some, 80, 79) == 70);
  CHECK(order.between(some, 79, 78) == 80);
}
