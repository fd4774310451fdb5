#pragma once
// Statements as SQL, and replies as psql prints them.

#include <string>
#include <string_view>
#include <vector>

#include "statement.hpp"

namespace distributed::transactions {

/// "READ COMMITTED", "REPEATABLE READ" or "SERIALIZABLE".
std::string_view level_sql(Level level);
std::string begin_sql(Level level);

/// CREATE TABLE, and an INSERT of the initial rows if there are any.
std::vector<std::string> setup_sql(const Table& table);

/// A key or a value for display, without quotes: "Alice", "150" or "true".
std::string key_text(const Table& table, int key);
std::string value_text(const Table& table, int value);

/// The statement on one line, with its semicolon.
std::string sql(const Table& table, const Statement& statement);

/// Like sql(), but split into clauses for wrapping: "UPDATE accounts", "SET balance = 150" and
/// "WHERE name = 'Alice';". If `value` isn't empty, it is written in place of the statement's
/// value.
std::vector<std::string> sql_clauses(const Table& table, const Statement& statement,
                                     std::string_view value = {});

/// PostgreSQL's message, such as "deadlock detected", and its SQLSTATE, such as "40P01".
std::string error_message(const Table& table, Error error);
std::string_view sqlstate(Error error);

/// What psql prints: an aligned table, a command tag or the first line of an error. It has no
/// trailing spaces and no final newline.
std::string psql_text(const Table& table, const Statement& statement, const Reply& reply);

/// The reply on one line: "100", "1=10, 2=20", "(0 rows)", "UPDATE 1", "COMMIT" or "ERROR: …".
std::string reply_text(const Table& table, const Statement& statement, const Reply& reply);

}  // namespace distributed::transactions
