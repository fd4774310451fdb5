#include "internal/transactions/serializability.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>

#include "histories.hpp"
#include "internal/transactions/sql.hpp"

namespace distributed::transactions::testing {
namespace {

#if defined(__SANITIZE_ADDRESS__) || defined(MICROSIMS_QUICK)
constexpr int history_count = 2'000;
#else
constexpr int history_count = 20'000;
#endif

/// Whether running the transactions one at a time, on a plain map, gives the same rows for every
/// statement and the same table.
bool explains(const std::vector<int>& order, const Database& database) {
  using Kind = Statement::Kind;
  std::map<int, int> table;
  for (const Row& row : database.table().rows) table[row.key] = row.value;
  const auto rows_where = [&](const Where& where) {
    std::vector<Row> rows;
    for (const auto& [key, value] : table) {
      if (where.matches({key, value})) rows.push_back({key, value});
    }
    return rows;
  };
  for (const int id : order) {
    for (const Execution& execution : database.log()) {
      const Statement& statement = execution.statement;
      if (execution.transaction != id || statement.ends_transaction()) continue;
      std::vector<Row> rows = rows_where(statement.where);
      if (statement.kind == Kind::insert) {
        if (!rows.empty()) return false;
        rows = {{statement.where.keys[0], statement.value}};
      }
      for (Row& row : rows) {
        if (statement.kind == Kind::set) row.value = statement.value;
        if (statement.kind == Kind::add) row.value += statement.value;
        table[row.key] = row.value;
        if (statement.kind == Kind::remove) table.erase(row.key);
      }
      const std::vector<Row> actual = execution.reply.value_or(Reply{}).rows;
      if (statement.kind == Kind::count ? rows.size() != actual.size() : rows != actual)
        return false;
    }
  }
  return rows_where({}) == database.committed_rows();
}

std::vector<int> committed_in(const Database& database) {
  std::vector<int> ids;
  for (int id = 0; id < static_cast<int>(database.transactions().size()); ++id) {
    if (database.transaction(id).status == Status::committed) ids.push_back(id);
  }
  return ids;
}

bool some_order_explains(const Database& database) {
  std::vector<int> order = committed_in(database);
  do {
    if (explains(order, database)) return true;
  } while (std::next_permutation(order.begin(), order.end()));
  return false;
}

TEST_CASE("A serial order replays the history, and a cycle is closed", "[transactions]") {
  for (const Level level : all_levels) {
    int cycles = 0;
    for (int seed = 0; seed < history_count; ++seed) {
      CAPTURE(level_sql(level), seed);
      const Database database = random_history(seed, level);
      const Verdict verdict = check_serializability(database);
      if (verdict.is_serializable()) {
        REQUIRE(verdict.order.size() == committed_in(database).size());
        REQUIRE(explains(verdict.order, database));
        continue;
      }
      ++cycles;
      for (std::size_t i = 0; i < verdict.cycle.size(); ++i) {
        const Dependency& edge = verdict.cycle[i];
        REQUIRE(edge.from != edge.to);
        REQUIRE(edge.to == verdict.cycle[(i + 1) % verdict.cycle.size()].from);
      }
    }
    CHECK((cycles == 0) == (level == Level::serializable));
  }
}

// In general, a history with a cycle can still match a serial order by coincidence, as when a write
// stores the value that was already there. Adding distinct powers of two rules that out.
TEST_CASE("When values reveal their history, the checker agrees with brute force",
          "[transactions]") {
  for (const Level level : {Level::read_committed, Level::repeatable_read}) {
    int cycles = 0;
    for (int seed = 0; seed < history_count; ++seed) {
      CAPTURE(level_sql(level), seed);
      int amount = 32;
      const auto read_or_add = [&](Generator& rng) {
        const int key = static_cast<int>(uniform_below(rng, 4));
        const Where where = key == 0 ? Where{} : Where::key_is(key);
        return bernoulli(rng, 0.6) ? Statement::select(where) : Statement::add(where, amount *= 2);
      };
      const Database database = random_history(seed, level, read_or_add, [](const Database&) {});
      const bool is_serializable = check_serializability(database).is_serializable();
      REQUIRE(is_serializable == some_order_explains(database));
      cycles += !is_serializable;
    }
    CHECK(cycles > history_count / 50);
  }
}

TEST_CASE("The checker agrees with brute force on every scenario", "[transactions]") {
  for (const auto scenario : {lost_update, atomic_update, read_skew, write_skew, phantom}) {
    for (const Level level : all_levels) {
      for (const Schedule& schedule : all_interleavings(scenario(), level)) {
        REQUIRE(check_serializability(schedule.database()).is_serializable() ==
                some_order_explains(schedule.database()));
      }
    }
  }
}

TEST_CASE("Each anomaly has its textbook cycle", "[transactions]") {
  using Kind = Dependency::Kind;
  const auto cycle_of = [](const Scenario& scenario, const std::vector<int>& clients) {
    Schedule schedule(scenario, Level::read_committed);
    for (const int client : clients) schedule.step(client);
    std::vector<Kind> kinds;
    for (const Dependency& edge : check_serializability(schedule.database()).cycle) {
      kinds.push_back(edge.kind);
    }
    return kinds;
  };
  CHECK(cycle_of(lost_update(), {0, 1, 0, 0, 1, 1}) == std::vector{Kind::ww, Kind::rw});
  CHECK(cycle_of(read_skew(), {0, 1, 1, 1, 0, 0}) == std::vector{Kind::rw, Kind::wr});
  CHECK(cycle_of(write_skew(), {0, 1, 0, 1, 0, 1}) == std::vector{Kind::rw, Kind::rw});
  CHECK(cycle_of(phantom(), {0, 1, 0, 1, 0, 1}) == std::vector{Kind::rw, Kind::rw});
}

TEST_CASE("An UPDATE that misses a deleted and reinserted row is an anomaly", "[transactions]") {
  const Database database =
      run_steps(Level::read_committed, {{0, Statement::remove(Where::key_is(1))},
                                        {0, Statement::insert({1, 11})},
                                        {1, Statement::add(Where::key_is(1), 1)},
                                        {0, Statement::commit()},
                                        {1, Statement::commit()}});
  CHECK_FALSE(some_order_explains(database));
  CHECK_FALSE(check_serializability(database).is_serializable());
}

}  // namespace
}  // namespace distributed::transactions::testing
