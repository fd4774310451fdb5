#pragma once
// Serializable snapshot isolation (SSI). A read/write conflict runs from a reader to a concurrent
// writer whose change the reader didn't see. Every anomaly of snapshot isolation has two of them in
// a row, in -> pivot -> out, where `out` commits first. SSI aborts a transaction whenever that
// dangerous structure appears, even if no cycle would have followed.
//
// Reads leave marks that block nobody (PostgreSQL's SIREAD locks). A lookup by key marks those
// keys, and any other read marks the whole table, as a sequential scan does in PostgreSQL.
//
// Sources: M. J. Cahill, U. Röhm and A. D. Fekete, "Serializable Isolation for Snapshot Databases",
// SIGMOD 2008; D. R. K. Ports and K. Grittner, "Serializable Snapshot Isolation in PostgreSQL",
// VLDB 2012.

#include <map>
#include <vector>

#include "statement.hpp"

namespace distributed::transactions {

struct Conflict {
  int reader = 0;
  int writer = 0;

  bool operator==(const Conflict&) const = default;
};

/// Transactions that haven't called join() are ignored. If read(), write() or commit() returns
/// false, the caller must abort transaction `id`.
class Ssi {
 public:
  /// Starts tracking a transaction. Snapshots and commit numbers are as defined by Transaction in
  /// database.hpp.
  void join(int id, int snapshot);

  /// Records a read, with the versions that it found and the writers whose changes it missed.
  [[nodiscard]] bool read(int id, const Where& where, const std::vector<int>& versions,
                          const std::vector<int>& missed_writers);
  /// Records a write that replaces a version, or that inserts the key if `version` is -1.
  [[nodiscard]] bool write(int id, int key, int version);
  [[nodiscard]] bool commit(int id, int commit_number);
  void abort(int id);

  /// Every conflict so far, including those of transactions that have since aborted.
  const std::vector<Conflict>& conflicts() const { return conflicts_; }
  /// Whether the transaction is still running, but will fail when it touches a row or commits.
  bool is_doomed(int id) const;

 private:
  enum class State { running, doomed, committed, aborted };
  struct Member {
    int snapshot = 0;
    State state = State::running;
    int commit_number = 0;
    bool has_written = false;
    bool has_read_table = false;
    std::vector<int> keys_read = {};
    std::vector<int> versions_read = {};
  };

  bool can_commit(int id) const;
  bool is_dangerous(int in, int pivot, int out) const;
  bool add_conflict(Conflict conflict, int actor);

  std::map<int, Member> members_;
  std::vector<Conflict> conflicts_;
};

}  // namespace distributed::transactions
