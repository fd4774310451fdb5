#include "sharding/sharded_table.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <stdexcept>

using namespace distributed;
using Kind = ShardedTable::Change::Kind;

TEST_CASE("A change counts the rows that have another shard", "[sharding]") {
  ShardedTable table{Users{1, 60, 1}, {Strategy::hash}, 4};
  CHECK(table.change().kind == Kind::none);
  CHECK(table.before() == table.owners());
  const auto before = table.owners();
  table.change_shards(true);
  CHECK(table.shards() == 5);
  CHECK(table.before() == before);
  std::uint32_t moved = 0;
  for (std::uint32_t row = 0; row < 60; ++row) {
    moved += table.owners()[row] != before[row];
    CHECK(table.moved(row) == (table.owners()[row] != before[row]));
  }
  CHECK(table.change().moved == moved);
  CHECK(table.change().rows == moved);
  CHECK(table.change().expected.least == 12);
  CHECK(table.moved(table.moved_row(17)));
  table.change_shards(false);
  CHECK(table.owners() == before);
  CHECK(table.change().kind == Kind::left);
}

TEST_CASE("New rows were nowhere before, and move no other rows", "[sharding]") {
  ShardedTable table{Users{1, 60, 1}, {Strategy::range}, 4};
  table.insert(10);
  CHECK(table.users().size() == 70);
  CHECK(table.change().rows == 10);
  CHECK(table.change().moved == 0);
  CHECK(std::count(table.before().begin(), table.before().end(), 0) == 10);
  CHECK(table.moved_row(5) == 5);
  CHECK(table.counts() == std::vector<std::size_t>{0, 15, 15, 15, 25});
}

TEST_CASE("After a new layout nothing counts as moved, and copies change independently",
          "[sharding]") {
  ShardedTable table{Users{1, 60, 1}, {Strategy::hash, HashBy::logical}, 4};
  ShardedTable other = table;
  CHECK(other.move_logical());
  CHECK(other.change().moved > 0);
  CHECK(table.change().kind == Kind::none);
  other.lay_out({Strategy::range});
  CHECK(other.change().kind == Kind::none);
  CHECK(other.before() == other.owners());
  CHECK(other.next_hundred() == std::vector<std::size_t>{0, 0, 0, 0, 100});
  CHECK_FALSE(other.move_logical());
}

TEST_CASE("Moving a value moves exactly its rows, and only a lookup table can do it",
          "[sharding]") {
  const Users users{1, 200, 1};
  ShardedTable table(users, {Strategy::geographic}, 3);
  const std::size_t rows = users.rows_of_values(Column::country)[0], before = table.counts()[3];
  table.move_value(0, 3);
  CHECK(table.change().moved == rows);
  CHECK(table.counts()[3] == before + rows);
  CHECK_THROWS_AS(table.move_value(Users::countries, 1), std::invalid_argument);
  CHECK_THROWS_AS(table.move_value(0, 0), std::invalid_argument);
  CHECK_THROWS_AS(table.move_value(0, 4), std::invalid_argument);
  CHECK_THROWS_AS(ShardedTable(users, {Strategy::range}, 3).move_value(0, 2),
                  std::invalid_argument);
}

TEST_CASE("A split gives a new shard the rest of one range", "[sharding]") {
  const Users users{1, 60, 1};
  ShardedTable table(users, {Strategy::range}, 4);
  table.split_at(20);
  CHECK(table.counts() == std::vector<std::size_t>{0, 15, 5, 15, 15, 10});
  CHECK(table.change().kind == Kind::joined);
  CHECK(table.change().moved == 10);
  CHECK(table.change().expected.least == 12);
  for (const std::uint32_t boundary : {0U, 15U, 20U, 60U})
    CHECK_THROWS_AS(table.split_at(boundary), std::invalid_argument);
  CHECK_THROWS_AS(ShardedTable(users, {Strategy::hash}, 1).split_at(5), std::invalid_argument);
}

TEST_CASE("A table that refuses its 256th shard stays as it was", "[sharding]") {
  ShardedTable table(Users{1, 600, 1}, {Strategy::hash}, 255);
  const ShardedTable before = table;
  CHECK_THROWS_AS(table.change_shards(true), std::out_of_range);
  CHECK(table.shards() == 255);
  CHECK(table.owners() == before.owners());
  CHECK(table.counts() == before.counts());
}
