#include "sql.hpp"

#include <algorithm>
#include <cstdlib>

namespace distributed::transactions {
namespace {

std::string joined(const std::vector<std::string>& parts, std::string_view separator) {
  std::string text;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (i > 0) text += separator;
    text += parts[i];
  }
  return text;
}

std::string key_literal(const Table& table, int key) {
  return table.key_names.empty() ? key_text(table, key) : '\'' + key_text(table, key) + '\'';
}

std::string condition(const Table& table, const Where& where) {
  if (where.is_single_key()) return table.key_column + " = " + key_literal(table, where.keys[0]);
  if (where.kind == Where::Kind::keys) {
    std::vector<std::string> keys;
    for (const int key : where.keys) keys.push_back(key_literal(table, key));
    return table.key_column + " IN (" + joined(keys, ", ") + ")";
  }
  if (where.kind == Where::Kind::value_divisible_by) {
    return table.value_column + " % " + std::to_string(where.operand) + " = 0";
  }
  if (table.is_boolean) return (where.operand ? "" : "NOT ") + table.value_column;
  return table.value_column + " = " + std::to_string(where.operand);
}

bool returns_rows(const Statement& statement) {
  return !statement.writes() && !statement.ends_transaction();
}

/// The reply to anything but a successful SELECT.
std::string status_line(const Table& table, const Statement& statement, const Reply& reply) {
  if (reply.error) return "ERROR:  " + error_message(table, *reply.error);
  if (statement.ends_transaction()) return reply.rolled_back ? "ROLLBACK" : "COMMIT";
  const char* tag = statement.kind == Statement::Kind::insert   ? "INSERT 0 "
                    : statement.kind == Statement::Kind::remove ? "DELETE "
                                                                : "UPDATE ";
  return tag + std::to_string(reply.rows.size());
}

struct ResultColumn {
  std::string heading;
  bool is_number = true;
  std::vector<std::string> cells = {};
};

std::vector<ResultColumn> result_columns(const Table& table, const Statement& statement,
                                         const Reply& reply) {
  if (statement.kind == Statement::Kind::count) {
    return {{"count", true, {std::to_string(reply.rows.size())}}};
  }
  ResultColumn keys{table.key_column, table.key_names.empty()};
  ResultColumn values{table.value_column, !table.is_boolean};
  for (const Row& row : reply.rows) {
    keys.cells.push_back(key_text(table, row.key));
    const std::string value = value_text(table, row.value);
    values.cells.push_back(table.is_boolean ? value.substr(0, 1) : value);
  }
  if (statement.where.is_single_key()) return {values};
  return {keys, values};
}

/// psql centers headings, and aligns numbers to the right and everything else to the left.
std::string aligned_table(const std::vector<ResultColumn>& columns) {
  const std::size_t count = columns[0].cells.size();
  std::vector<std::string> lines(count + 2);
  for (const ResultColumn& column : columns) {
    std::size_t width = column.heading.size();
    for (const std::string& cell : column.cells) width = std::max(width, cell.size());
    const bool is_first = &column == columns.data();
    const auto append = [&](std::string& line, const std::string& text, std::size_t indent) {
      line += is_first ? " " : "| ";
      line.append(indent, ' ').append(text).append(width - text.size() - indent + 1, ' ');
    };
    append(lines[0], column.heading, (width - column.heading.size()) / 2);
    lines[1].append(is_first ? "" : "+").append(width + 2, '-');
    for (std::size_t i = 0; i < count; ++i) {
      append(lines[i + 2], column.cells[i], column.is_number ? width - column.cells[i].size() : 0);
    }
  }
  for (std::string& line : lines) line.erase(line.find_last_not_of(' ') + 1);
  lines.push_back("(" + std::to_string(count) + (count == 1 ? " row)" : " rows)"));
  return joined(lines, "\n");
}

}  // namespace

std::string_view level_sql(Level level) {
  if (level == Level::read_committed) return "READ COMMITTED";
  return level == Level::repeatable_read ? "REPEATABLE READ" : "SERIALIZABLE";
}

std::string begin_sql(Level level) {
  return "BEGIN ISOLATION LEVEL " + std::string(level_sql(level)) + ";";
}

std::vector<std::string> setup_sql(const Table& table) {
  std::vector<std::string> statements{"CREATE TABLE " + table.name + " (" + table.key_column +
                                      (table.key_names.empty() ? " int" : " text") +
                                      " PRIMARY KEY, " + table.value_column +
                                      (table.is_boolean ? " boolean);" : " int);")};
  std::vector<std::string> rows;
  for (const Row& row : table.rows) {
    rows.push_back('(' + key_literal(table, row.key) + ", " + value_text(table, row.value) + ")");
  }
  if (!rows.empty()) {
    statements.push_back("INSERT INTO " + table.name + " VALUES " + joined(rows, ", ") + ";");
  }
  return statements;
}

std::string key_text(const Table& table, int key) {
  return table.key_names.empty() ? std::to_string(key) : table.key_names.at(key);
}

std::string value_text(const Table& table, int value) {
  if (table.is_boolean) return value ? "true" : "false";
  return std::to_string(value);
}

std::vector<std::string> sql_clauses(const Table& table, const Statement& statement,
                                     std::string_view value) {
  using Kind = Statement::Kind;
  const Where& where = statement.where;
  const auto literal = [&](int number) {
    return value.empty() ? value_text(table, number) : std::string(value);
  };
  std::vector<std::string> clauses;
  switch (statement.kind) {
    case Kind::commit:
      return {"COMMIT;"};
    case Kind::rollback:
      return {"ROLLBACK;"};
    case Kind::insert:
      return {"INSERT INTO " + table.name, "VALUES (" + key_literal(table, where.keys[0]) + ", " +
                                               literal(statement.value) + ");"};
    case Kind::select:
    case Kind::select_for_update:
      clauses = {"SELECT " + (where.is_single_key() ? table.value_column : "*"),
                 "FROM " + table.name};
      break;
    case Kind::count:
      clauses = {"SELECT count(*)", "FROM " + table.name};
      break;
    case Kind::set:
      clauses = {"UPDATE " + table.name,
                 "SET " + table.value_column + " = " + literal(statement.value)};
      break;
    case Kind::add:
      clauses = {"UPDATE " + table.name, "SET " + table.value_column + " = " + table.value_column +
                                             (statement.value < 0 ? " - " : " + ") +
                                             literal(std::abs(statement.value))};
      break;
    case Kind::remove:
      clauses = {"DELETE FROM " + table.name};
      break;
  }
  if (where.kind != Where::Kind::all) clauses.push_back("WHERE " + condition(table, where));
  if (returns_rows(statement) && statement.kind != Kind::count && !where.is_single_key()) {
    clauses.push_back("ORDER BY " + table.key_column);
  }
  if (statement.kind == Kind::select_for_update) clauses.emplace_back("FOR UPDATE");
  clauses.back() += ';';
  return clauses;
}

std::string sql(const Table& table, const Statement& statement) {
  return joined(sql_clauses(table, statement), " ");
}

std::string error_message(const Table& table, Error error) {
  switch (error) {
    case Error::concurrent_update:
      return "could not serialize access due to concurrent update";
    case Error::concurrent_delete:
      return "could not serialize access due to concurrent delete";
    case Error::dependencies:
      return "could not serialize access due to read/write dependencies among transactions";
    case Error::deadlock:
      return "deadlock detected";
    case Error::duplicate_key:
      return "duplicate key value violates unique constraint \"" + table.name + "_pkey\"";
    case Error::already_aborted:
      break;
  }
  return "current transaction is aborted, commands ignored until end of transaction block";
}

std::string_view sqlstate(Error error) {
  if (error == Error::deadlock) return "40P01";
  if (error == Error::duplicate_key) return "23505";
  return error == Error::already_aborted ? "25P02" : "40001";
}

std::string psql_text(const Table& table, const Statement& statement, const Reply& reply) {
  if (reply.error || !returns_rows(statement)) return status_line(table, statement, reply);
  return aligned_table(result_columns(table, statement, reply));
}

std::string reply_text(const Table& table, const Statement& statement, const Reply& reply) {
  if (reply.error) return "ERROR: " + error_message(table, *reply.error);
  if (!returns_rows(statement)) return status_line(table, statement, reply);
  if (statement.kind == Statement::Kind::count) return std::to_string(reply.rows.size());
  if (reply.rows.empty()) return "(0 rows)";
  std::vector<std::string> rows;
  for (const Row& row : reply.rows) {
    const std::string value = value_text(table, row.value);
    rows.push_back(statement.where.is_single_key() ? value
                                                   : key_text(table, row.key) + "=" + value);
  }
  return joined(rows, ", ");
}

}  // namespace distributed::transactions
