#pragma once
// A scenario in progress: two clients, 0 and 1, run their scripts on one database, and the caller
// chooses who goes next. It is a copyable value.

#include <array>
#include <string>
#include <vector>

#include "database.hpp"
#include "scenarios.hpp"

namespace distributed::transactions {

/// A line of a client's script, as it stands in the current attempt.
struct LineState {
  enum class Phase {
    upcoming,
    waiting,
    done,     ///< it has a reply, which may be an error
    skipped,  ///< its condition was false, or the transaction aborted before it
  };

  Phase phase = Phase::upcoming;
  Statement statement;
  /// The statement as sql_clauses() formats it. A value that depends on a SELECT that hasn't run
  /// yet is shown as "?".
  std::vector<std::string> clauses = {};
  std::string sql = {};
  /// The reply as reply_text() formats it. Empty unless the line is done.
  std::string result = {};
  /// Its index in Database::log(), or -1 if it hasn't been issued.
  int execution = -1;
};

class Schedule {
 public:
  /// Begins both transactions. Their numbers are 0 and 1, like the clients'.
  Schedule(Scenario scenario, Level level);

  /// Whether the client's transaction is active, that is, neither waiting nor ended.
  bool can_step(int client) const;
  /// Issues the client's next statement and returns its index in Database::log(). Does nothing and
  /// returns -1 unless can_step().
  int step(int client);

  /// Whether the client's transaction has aborted.
  bool can_retry(int client) const;
  /// Starts the script again in a new transaction. Does nothing unless can_retry().
  void retry(int client);

  /// Whether both clients' transactions have ended.
  bool is_over() const;

  const Scenario& scenario() const { return scenario_; }
  Level level() const { return level_; }
  const Database& database() const { return database_; }

  /// The number of the client's current transaction, and the client that ran a transaction.
  int transaction_of(int client) const { return clients_.at(client).transaction; }
  int client_of(int transaction) const { return client_of_.at(transaction); }
  Status status(int client) const { return database_.transaction(transaction_of(client)).status; }
  /// The number of the client's current attempt: 1 until the first retry.
  int attempt(int client) const;

  /// One entry for each line of the client's script.
  std::vector<LineState> lines(int client) const;

 private:
  struct Client {
    int transaction = nobody;
    /// For each line of the script, its index in the log, or -1.
    std::vector<int> executions = {};
  };

  void begin(int client);

  Scenario scenario_;
  Level level_;
  Database database_;
  std::array<Client, 2> clients_;
  std::vector<int> client_of_;
};

}  // namespace distributed::transactions
