#include "internal/transactions/database.hpp"

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "hermitage.hpp"
#include "internal/transactions/sql.hpp"

namespace distributed::transactions::testing {
namespace {

std::string rows_text(const std::vector<Row>& rows) {
  std::string text;
  for (const Row& row : rows) {
    text += (text.empty() ? "" : ",") + std::to_string(row.key) + "=" + std::to_string(row.value);
  }
  return text.empty() ? "none" : text;
}

std::string select_all(Database database, int id) {
  const int execution = database.execute(id, Statement::select({}));
  return rows_text(database.log()[execution].reply.value().rows);
}

std::string reply_code(const Statement& statement, const Reply& reply) {
  if (reply.error == Error::concurrent_update) return "U";
  if (reply.error == Error::dependencies) return "D";
  if (reply.error == Error::already_aborted) return "X";
  if (reply.error) return std::string(sqlstate(*reply.error));
  if (statement.ends_transaction()) return reply.rolled_back ? "R" : "C";
  return statement.writes() && !reply.rows.empty() ? "ok" : rows_text(reply.rows);
}

/// In the notation of KnownCase::outcomes.
std::string outcome_of(const Database& database) {
  std::string text;
  for (const Execution& execution : database.log()) {
    if (execution.waited_for != nobody) text += '~';
    if (execution.reply) text += reply_code(execution.statement, *execution.reply);
    text += ' ';
  }
  return text + "-> " + rows_text(database.committed_rows());
}

Statement set_row(int key, int value) {
  return Statement::set(Where::key_is(key), value);
}

TEST_CASE("The classic anomalies have PostgreSQL's outcomes at each level", "[transactions]") {
  for (const KnownCase& known : known_cases()) {
    std::string expected;
    for (std::size_t i = 0; i < 3; ++i) {
      if (!known.outcomes[i].empty()) expected = known.outcomes[i];
      CAPTURE(known.name, level_sql(all_levels[i]));
      CHECK(outcome_of(run_steps(all_levels[i], known.steps)) == expected);
    }
  }
}

TEST_CASE("An update adds a version, and each snapshot sees its own", "[transactions]") {
  Database database = run_steps(Level::repeatable_read,
                                {{0, Statement::select(Where::key_is(2))}, {1, set_row(1, 11)}}, 3);
  REQUIRE(database.versions().size() == 3);
  CHECK(database.versions()[0].deleter == 1);
  CHECK(database.versions()[0].successor == 2);
  CHECK(database.versions()[2].creator == 1);
  CHECK(select_all(database, 1) == "1=11,2=20");
  CHECK(select_all(database, 2) == "1=10,2=20");

  Database rolled_back = database;
  rolled_back.execute(1, Statement::rollback());
  CHECK(rolled_back.versions()[0].deleter == nobody);
  CHECK_FALSE(rolled_back.sees(1, rolled_back.versions()[2]));

  database.execute(1, Statement::commit());
  CHECK(select_all(database, 0) == "1=10,2=20");
  CHECK(select_all(database, 2) == "1=11,2=20");
}

TEST_CASE("A writer waits for the lock holder, and takes over if it aborts", "[transactions]") {
  for (const Level level : all_levels) {
    Database database = run_steps(level, {{0, set_row(1, 11)}, {1, Statement::add({}, 5)}});
    CHECK(database.lock_holder(1) == 0);
    CHECK(database.lock_holder(2) == nobody);
    CHECK(database.transaction(1).waits_for == 0);
    CHECK(database.wanted_keys(1) == std::vector{1, 2});
    CHECK(database.execute(1, Statement::commit()) == -1);
    const int rollback = database.execute(0, Statement::rollback());
    CHECK(database.log()[1].answered_in == rollback);
    CHECK(database.lock_holder(1) == 1);
    database.execute(1, Statement::commit());
    CHECK(outcome_of(database) == "ok ~ok R C -> 1=15,2=25");
  }
}

TEST_CASE("The statement that closes a cycle of waits fails with a deadlock", "[transactions]") {
  const Database database = run_steps(Level::read_committed, {{0, set_row(1, 11)},
                                                              {1, set_row(2, 22)},
                                                              {0, set_row(2, 21)},
                                                              {1, set_row(1, 12)},
                                                              {0, Statement::commit()}});
  CHECK(outcome_of(database) == "ok ok ~ok ~40P01 C -> 1=11,2=21");
}

TEST_CASE("Read committed rechecks the WHERE clause after a wait, and keeps the lock",
          "[transactions]") {
  const Database database = run_steps(
      Level::read_committed,
      {{0, set_row(1, 11)}, {1, Statement::remove(Where::value_is(10))}, {0, Statement::commit()}});
  CHECK(outcome_of(database) == "ok ~none C -> 1=11,2=20");
  CHECK(database.lock_holder(1) == 1);
}

TEST_CASE("A second INSERT of a key waits to learn whether it is a duplicate", "[transactions]") {
  const auto ending_with = [](const Statement& end) {
    return outcome_of(run_steps(Level::read_committed, {{0, Statement::insert({3, 30})},
                                                        {1, Statement::insert({3, 31})},
                                                        {0, end},
                                                        {1, Statement::commit()}}));
  };
  CHECK(ending_with(Statement::commit()) == "ok ~23505 C R -> 1=10,2=20,3=30");
  CHECK(ending_with(Statement::rollback()) == "ok ~ok R C -> 1=10,2=20,3=31");
}

TEST_CASE("In random histories, keys stay unique and every wait ends", "[transactions]") {
  int waits = 0;
  const auto check_invariants = [&](const Database& database) {
    const std::vector<Row> rows = database.committed_rows();
    for (std::size_t i = 1; i < rows.size(); ++i) REQUIRE(rows[i - 1].key < rows[i].key);
    for (int id = 0; id < std::ssize(database.transactions()); ++id) {
      const Transaction& transaction = database.transaction(id);
      if (transaction.status != Status::waiting) continue;
      ++waits;
      REQUIRE(database.lock_holder(database.wanted_keys(id).at(0)) == transaction.waits_for);
    }
  };
  for (const Level level : all_levels) {
    for (std::uint64_t seed = 0; seed < 1000; ++seed) {
      CAPTURE(level_sql(level), seed);
      const Database database = random_history(seed, level, random_statement, check_invariants);
      for (const Transaction& transaction : database.transactions())
        REQUIRE(transaction.has_ended());
    }
  }
  CHECK(waits > 1000);
}

}  // namespace
}  // namespace distributed::transactions::testing
