#pragma once
// The small part of SQL that the transaction engine runs, and its replies. A database has one table
// with two columns: a primary key and a value.

#include <optional>
#include <string>
#include <vector>

namespace distributed::transactions {

enum class Level { read_committed, repeatable_read, serializable };

struct Row {
  int key = 0;
  int value = 0;

  bool operator==(const Row&) const = default;
};

struct Table {
  std::string name;
  std::string key_column;
  std::string value_column;
  /// The initial rows.
  std::vector<Row> rows;
  /// If not empty, the key is text and key k stands for key_names[k]. The names must be in
  /// alphabetical order.
  std::vector<std::string> key_names = {};
  /// Whether the values 1 and 0 stand for true and false.
  bool is_boolean = false;
};

/// A WHERE clause.
struct Where {
  enum class Kind { all, keys, value_is, value_divisible_by };

  Kind kind = Kind::all;
  std::vector<int> keys = {};
  int operand = 0;

  static Where key_is(int key) { return {Kind::keys, {key}}; }
  static Where key_in(const std::vector<int>& list) { return {Kind::keys, list}; }
  static Where value_is(int value) { return {Kind::value_is, {}, value}; }
  /// The divisor must be positive.
  static Where value_divisible_by(int divisor) { return {Kind::value_divisible_by, {}, divisor}; }

  bool matches(const Row& row) const;
  bool is_single_key() const { return kind == Kind::keys && keys.size() == 1; }
};

struct Statement {
  enum class Kind { select, select_for_update, count, set, add, insert, remove, commit, rollback };

  Kind kind = Kind::commit;
  /// The rows to act on. For an INSERT, it holds the new row's key.
  Where where = {};
  /// The value to set or insert, or the amount to add.
  int value = 0;

  /// Returns only the value if the clause names one key, and otherwise whole rows in key order.
  static Statement select(const Where& rows) { return {Kind::select, rows}; }
  static Statement select_for_update(const Where& rows) { return {Kind::select_for_update, rows}; }
  static Statement count(const Where& rows) { return {Kind::count, rows}; }
  static Statement set(const Where& rows, int to) { return {Kind::set, rows, to}; }
  /// An atomic update: SET value = value + amount.
  static Statement add(const Where& rows, int amount) { return {Kind::add, rows, amount}; }
  static Statement insert(Row row) { return {Kind::insert, Where::key_is(row.key), row.value}; }
  static Statement remove(const Where& rows) { return {Kind::remove, rows}; }
  static Statement commit() { return {Kind::commit}; }
  static Statement rollback() { return {Kind::rollback}; }

  bool writes() const {
    return kind == Kind::set || kind == Kind::add || kind == Kind::insert || kind == Kind::remove;
  }
  bool ends_transaction() const { return kind == Kind::commit || kind == Kind::rollback; }
};

/// Every error aborts the transaction and releases its locks at once.
enum class Error {
  concurrent_update,  ///< first updater wins: the row has changed since the snapshot
  concurrent_delete,  ///< like concurrent_update, but the row has been deleted
  dependencies,       ///< serializable snapshot isolation found a dangerous structure
  deadlock,
  duplicate_key,
  already_aborted,  ///< an earlier statement of the transaction failed
};

struct Reply {
  std::optional<Error> error = {};
  /// The rows that a SELECT returned or counted, or that a write changed (with their new values).
  std::vector<Row> rows = {};
  /// Set for a ROLLBACK, and for the COMMIT of a transaction that had already failed.
  bool rolled_back = false;

  bool operator==(const Reply&) const = default;
};

}  // namespace distributed::transactions
