#include "repair/replicated_rows.hpp"

#include <catch2/catch_test_macros.hpp>
#include <stdexcept>

#include "random/distributions.hpp"

using namespace distributed;
using simulation::milliseconds, simulation::seconds, simulation::Time;

namespace {

constexpr Time hour = seconds(3600), day = 24 * hour;

ReplicatedRows rows_of(const ReplicatedRowsOptions& options = {}) {
  return {options, Generator{1}};
}

void settle(ReplicatedRows& rows) {
  rows.advance_to(rows.now() + seconds(2));
}

void compare_all(ReplicatedRows& rows) {
  for (std::uint32_t a = 0; a < rows.options().copies; ++a) {
    for (std::uint32_t b = 0; b < a; ++b) {
      rows.compare(a, b);
      settle(rows);
    }
  }
}

}  // namespace

TEST_CASE("A hint brings a node what it missed, for as long as hints are kept", "[repair]") {
  ReplicatedRows rows = rows_of();
  rows.write(0);
  settle(rows);
  rows.crash(1);
  rows.skip(1 * hour);
  for (int i = 0; i < 2; ++i) {
    rows.write(0);
    settle(rows);
  }
  REQUIRE(rows.hints().size() == 1);  // the later one alone
  CHECK(rows.hints()[0].keeper == 3);
  CHECK(rows.hints()[0].copy.version == 3);
  rows.skip(3 * hour);
  rows.write(5);
  settle(rows);
  CHECK(rows.hints().size() == 1);  // node 1 has been down for four hours
  rows.restart(1);
  settle(rows);
  CHECK(rows.copy(1, 0).version == 3);
  CHECK(rows.copy(1, 5).version == 0);
  CHECK(rows.hints().empty());
  CHECK(rows.differing() == 1);
}

TEST_CASE("A hint whose delivery was lost is sent again", "[repair]") {
  ReplicatedRows rows = rows_of();
  rows.crash(0);
  rows.write(2);
  settle(rows);
  rows.restart(0);
  rows.drop(rows.messages_sent());
  settle(rows);
  CHECK(rows.hints().empty());
  CHECK(rows.differing() == 0);
}

TEST_CASE("A read and a comparison give a copy what no hint brought", "[repair]") {
  for (const bool by_read : {true, false}) {
    ReplicatedRows rows = rows_of({.hints = false});
    rows.crash(1);
    rows.write(0);
    rows.write(1);
    settle(rows);
    rows.restart(1);
    settle(rows);
    CHECK(rows.differing() == 2);
    if (by_read) {
      rows.read(0);
      settle(rows);
      CHECK(rows.copy(1, 0).version == 1);
      CHECK(rows.differing() == 1);
    } else {
      rows.compare(1, 2);
      settle(rows);
      CHECK(rows.comparison().rows == 2);
      CHECK(rows.differing() == 0);
      rows.compare(2, 1);
      settle(rows);
      CHECK(rows.comparison().hashes == 1);
      CHECK(rows.comparison().rows == 0);
    }
  }
}

TEST_CASE("A read that repairs nothing leaves an old copy as it is", "[repair]") {
  ReplicatedRows rows = rows_of({.hints = false, .read_repair = false});
  rows.crash(1);
  rows.write(0);
  settle(rows);
  rows.restart(1);
  rows.read(0);
  settle(rows);
  CHECK(rows.differing() == 1);
}

TEST_CASE("Nodes send the hashes that a comparison of whole trees looks at", "[repair]") {
  Generator rng{8};
  for (int round = 0; round < 100; ++round) {
    ReplicatedRows rows = rows_of({.copies = 2, .tree_levels = 5, .rows = 32, .hints = false});
    HashTree a(5), b(5);
    rows.crash(1);
    const std::uint32_t writes = uniform_below(rng, 20);
    for (std::uint32_t i = 0; i < writes; ++i) rows.write(uniform_below(rng, 32));
    settle(rows);
    // One row in each leaf: a key that lies there stands for it.
    for (std::uint32_t row = 0; row < 32; ++row) {
      std::uint64_t key = 0;
      while (a.leaf_of(key) != rows.leaf_of(row)) ++key;
      a.change(key, 0, rows.copy(0, row).version);
      b.change(key, 0, rows.copy(1, row).version);
    }
    const std::uint32_t differing = rows.differing();
    rows.restart(1);
    rows.compare(0, 1);
    settle(rows);
    REQUIRE(rows.comparison().hashes == compare(a, b).hashes);
    REQUIRE(rows.comparison().rows == differing);
    REQUIRE(rows.differing() == 0);
  }
}

TEST_CASE("A deleted row comes back exactly if repair is later than the tombstone's grace",
          "[repair]") {
  for (const int days : {1, 9, 11, 30}) {
    ReplicatedRows rows = rows_of({.hints = false});
    rows.write(0);
    settle(rows);
    rows.crash(1);
    rows.erase(0);
    CHECK_FALSE(rows.is_back(0));  // nobody has heard of it yet
    settle(rows);
    rows.skip(days * day);
    rows.restart(1);
    compare_all(rows);
    CHECK(rows.is_back(0) == (days > 10));
    CHECK(rows.differing() == 0);
  }
}

TEST_CASE("After the grace period, any replica that missed a delete brings the row back",
          "[repair]") {
  for (std::uint32_t absent = 0; absent < 3; ++absent) {
    ReplicatedRows rows = rows_of({.hints = false});
    rows.write(0);
    settle(rows);
    rows.crash(absent);
    rows.erase(0);
    settle(rows);
    rows.skip(11 * day);
    CHECK_FALSE(rows.is_back(0));
    rows.restart(absent);
    CHECK(rows.is_back(0));
  }
}

TEST_CASE("Replicated rows refuse impossible options", "[repair]") {
  CHECK_THROWS_AS(rows_of({.nodes = 2, .copies = 3}), std::out_of_range);
  CHECK_THROWS_AS(rows_of({.rows = 0}), std::out_of_range);
  CHECK_THROWS_AS(rows_of({.tree_levels = 9}), std::out_of_range);
  ReplicatedRows rows = rows_of();
  CHECK_THROWS_AS(rows.write(16), std::out_of_range);
  CHECK_THROWS_AS(rows.read(16), std::out_of_range);
  CHECK_THROWS_AS(rows.crash(7), std::out_of_range);
  CHECK_THROWS_AS(rows.compare(0, 3), std::out_of_range);
}
