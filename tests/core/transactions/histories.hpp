#pragma once
// Histories to test with. The unit tests and the comparison with PostgreSQL share them.

#include <algorithm>
#include <cstdint>
#include <vector>

#include "internal/transactions/database.hpp"
#include "internal/transactions/schedule.hpp"
#include "random/distributions.hpp"

namespace distributed::transactions::testing {

inline constexpr Level all_levels[] = {Level::read_committed, Level::repeatable_read,
                                       Level::serializable};

struct Step {
  int transaction = 0;
  Statement statement;
};

/// Begins the transactions on Hermitage's table, and runs the steps.
inline Database run_steps(Level level, const std::vector<Step>& steps, int transactions = 2) {
  Database database({"test", "id", "value", {{1, 10}, {2, 20}}});
  for (int i = 0; i < transactions; ++i) database.begin(level);
  for (const Step& step : steps) database.execute(step.transaction, step.statement);
  return database;
}

/// Every way to run a scenario to its end. An aborted transaction is retried until it commits.
inline std::vector<Schedule> all_interleavings(const Scenario& scenario, Level level) {
  std::vector<Schedule> finished;
  std::vector<Schedule> open{Schedule(scenario, level)};
  while (!open.empty()) {
    Schedule schedule = open.back();
    open.pop_back();
    for (const int client : {0, 1}) schedule.retry(client);
    if (schedule.is_over()) finished.push_back(schedule);
    for (const int client : {1, 0}) {
      if (!schedule.can_step(client)) continue;
      open.push_back(schedule);
      open.back().step(client);
    }
  }
  return finished;
}

// GCC 14 wrongly reports that copying a vector of one key reads past its end.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Warray-bounds"
#if __GNUC__ >= 14
#pragma GCC diagnostic ignored "-Wstringop-overread"
#endif

/// Any kind of statement, on so few keys and values that conflicts are common.
inline Statement random_statement(Generator& rng) {
  const auto below = [&](std::uint32_t bound) {
    return static_cast<int>(uniform_below(rng, bound));
  };
  const int value = 10 * (1 + below(4));
  const int shape = below(10);
  const Where where = shape < 6   ? Where::key_is(1 + below(3))
                      : shape < 7 ? Where::key_is(4)
                      : shape < 8 ? Where::value_is(10 * (1 + below(4)))
                      : shape < 9 ? Where::value_divisible_by(20)
                                  : Where{};
  const int kind = below(20);
  if (kind < 6) return Statement::select(where);
  if (kind < 8) return Statement::count(where);
  if (kind < 9) return Statement::select_for_update(where);
  if (kind < 13) return Statement::set(where, value);
  if (kind < 17) return Statement::add(where, 10);
  if (kind < 18) return Statement::remove(where);
  return Statement::insert({3 + below(3), value});
}

/// Runs two or three transactions of two to four statements in a random order, until all have ended.
/// Most end with COMMIT. Calls `after_step(database)` after each statement.
template <typename MakeStatement, typename AfterStep>
Database random_history(std::uint64_t seed, Level level, MakeStatement make_statement,
                        AfterStep after_step) {
  Generator rng(seed);
  Database database({"test", "id", "value", {{1, 10}, {2, 20}, {3, 30}}});
  std::vector<std::vector<Statement>> scripts(2 + uniform_below(rng, 2));
  for (std::vector<Statement>& script : scripts) {
    database.begin(level);
    for (auto count = 2 + uniform_below(rng, 3); count > 0; --count) {
      script.push_back(make_statement(rng));
    }
    script.push_back(bernoulli(rng, 0.1) ? Statement::rollback() : Statement::commit());
  }
  for (;;) {
    std::vector<int> ready;
    for (int id = 0; id < static_cast<int>(scripts.size()); ++id) {
      if (!scripts[id].empty() && database.transaction(id).status != Status::waiting) {
        ready.push_back(id);
      }
    }
    if (ready.empty()) return database;
    const int id = ready[uniform_below(rng, static_cast<std::uint32_t>(ready.size()))];
    database.execute(id, scripts[id].front());
    scripts[id].erase(scripts[id].begin());
    after_step(database);
  }
}

#pragma GCC diagnostic pop

inline Database random_history(std::uint64_t seed, Level level) {
  return random_history(seed, level, random_statement, [](const Database&) {});
}

}  // namespace distributed::transactions::testing
