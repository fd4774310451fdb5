#pragma once
// A multiversion (MVCC) database with PostgreSQL's three isolation levels. It is a copyable value,
// and the caller decides which transaction runs the next statement.
//
// - Read committed takes a snapshot for each statement. A write that had to wait continues with the
//   row's newest version, if that still matches the WHERE clause.
// - Repeatable read keeps the snapshot of its first statement, and the first updater of a row wins.
// - Serializable adds serializable snapshot isolation (ssi.hpp).
//
// Waiting statements resume in the order in which they were issued. The statement whose wait would
// close a cycle fails with a deadlock error.
//
// Source: the PostgreSQL manual, "Transaction Isolation". tests/labs compares the engine with a
// running server.

#include <optional>
#include <vector>

#include "ssi.hpp"
#include "statement.hpp"

namespace distributed::transactions {

/// Transactions are numbered from 0 in the order in which they begin. `nobody` stands for no
/// transaction, and is the creator of the initial rows.
inline constexpr int nobody = -1;

/// One version of a row. Versions are never removed, even those of aborted transactions.
struct Version {
  Row row;
  int creator = nobody;  ///< PostgreSQL's xmin
  /// PostgreSQL's xmax: who updated or deleted this version. An abort resets it to `nobody`.
  int deleter = nobody;
  /// The statement that created this version, as an index into Database::log(), or -1.
  int created_in = -1;
  /// The version that an UPDATE replaced this one with, as an index into versions(), or -1.
  int successor = -1;
  /// The last transaction to lock this version without changing it. Database::lock_holder() also
  /// covers the locks that writes take.
  int locker = nobody;
};

enum class Status { active, waiting, committed, aborted };

struct Transaction {
  Level level = Level::read_committed;
  Status status = Status::active;
  /// The snapshot that the latest statement used, given as the number of commits that it includes.
  /// Empty before the first statement.
  std::optional<int> snapshot = {};
  /// 1 for the first transaction to commit, and so on. 0 unless it has committed.
  int commit_number = 0;
  /// Why it aborted. Empty after a plain ROLLBACK.
  std::optional<Error> error = {};
  /// While it waits: for which transaction.
  int waits_for = nobody;

  bool has_ended() const { return status == Status::committed || status == Status::aborted; }
};

/// Records which transaction's write of a row a statement saw, whether or not the row matched the
/// WHERE clause. The write may be a DELETE.
struct Observation {
  int key = 0;
  int writer = nobody;
};

/// A statement that has been issued.
struct Execution {
  int transaction = nobody;
  Statement statement;
  /// Empty while the statement waits.
  std::optional<Reply> reply = {};
  /// The transaction that it last had to wait for, if any.
  int waited_for = nobody;
  /// The statement whose execute() call produced the reply, as an index into log(). That is this
  /// statement unless it had to wait. -1 while it waits.
  int answered_in = -1;
  /// The versions that it returned, counted or replaced, as indexes into versions().
  std::vector<int> matched = {};
  /// Whose write the statement saw for each key. A key that isn't listed was seen in its initial
  /// state. Empty for INSERT, COMMIT and ROLLBACK.
  std::vector<Observation> observations = {};
};

class Database {
 public:
  explicit Database(Table table);

  /// Starts a transaction and returns its number. As in PostgreSQL, this takes no snapshot yet.
  int begin(Level level);

  /// Runs a statement until it finishes or has to wait, then resumes any statements that it
  /// unblocked. Returns its index in log(). The transaction must not be waiting or committed, or
  /// else nothing happens and the result is -1.
  int execute(int id, const Statement& statement);

  const Table& table() const { return table_; }
  const std::vector<Transaction>& transactions() const { return transactions_; }
  const Transaction& transaction(int id) const { return transactions_.at(id); }
  /// All versions, oldest first. This is also the order in which a scan visits them.
  const std::vector<Version>& versions() const { return versions_; }
  /// All statements, in the order in which they were issued.
  const std::vector<Execution>& log() const { return log_; }

  /// What a new transaction would see, in key order.
  std::vector<Row> committed_rows() const;
  /// Whether the version is one of the committed_rows().
  bool is_current(const Version& version) const;

  /// Whether the transaction's latest snapshot, together with its own writes, shows the version.
  /// Before its first statement, this uses the snapshot that it would get now.
  bool sees(int id, const Version& version) const;
  /// The running transaction that has written or locked the row, or `nobody`.
  int lock_holder(int key) const;
  /// The keys that the transaction's waiting statement has yet to lock, starting with the one that
  /// it waits for.
  std::vector<int> wanted_keys(int id) const;

  /// The read/write conflicts among serializable transactions, and who is doomed to fail.
  const Ssi& ssi() const { return ssi_; }

 private:
  /// A statement that has started but not finished.
  struct Pending {
    int execution = 0;
    /// The versions that it still has to process. For an INSERT, the new version.
    std::vector<int> targets = {};
    std::vector<Row> rows = {};
  };
  enum class Progress { finished, blocked };

  bool is_running(int id) const;
  bool includes(int id, int writer) const;
  int holder(const Version& version) const;
  bool is_pending_insert(const Version& version) const;

  void finish_transaction(int execution);
  void start(int execution);
  void observe(Execution& execution) const;
  bool track_read(int id, const Where& where);
  Progress resume(Pending& pending);
  int newest_version(int index) const;
  void observe_again(Execution& execution, const Version& newest) const;
  Progress resume_insert(Pending& pending);
  bool change(Pending& pending, int index);
  Progress wait(int execution, int blocker);
  Progress answer(int execution, Reply reply);
  Progress fail(int execution, Error error);
  void abort(int id);
  void resume_unblocked();
  void check_versions() const;
  void check_waits() const;

  Table table_;
  std::vector<Version> versions_;
  std::vector<Transaction> transactions_;
  std::vector<Execution> log_;
  std::vector<Pending> pending_;
  Ssi ssi_;
  int commits_ = 0;
};

}  // namespace distributed::transactions
