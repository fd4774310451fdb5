#include "database.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "../invariant.hpp"

namespace distributed::transactions {
namespace {

/// Inserts after any equal keys, which keeps the rows in key order.
void insert_by_key(std::vector<Row>& rows, Row row) {
  const auto is_later = [&](const Row& other) { return other.key > row.key; };
  rows.insert(std::find_if(rows.begin(), rows.end(), is_later), row);
}

}  // namespace

Database::Database(Table table) : table_(std::move(table)) {
  for (const Row& row : table_.rows) versions_.push_back({row});
}

int Database::begin(Level level) {
  transactions_.push_back({level});
  return static_cast<int>(transactions_.size()) - 1;
}

int Database::execute(int id, const Statement& statement) {
  const Status status = transaction(id).status;
  if (status == Status::waiting || status == Status::committed) return -1;
  const int execution = static_cast<int>(log_.size());
  log_.push_back({id, statement});
  if (statement.ends_transaction()) {
    finish_transaction(execution);
  } else if (status == Status::aborted) {
    answer(execution, {Error::already_aborted});
  } else {
    start(execution);
  }
  resume_unblocked();
  if constexpr (checks_invariants) {
    check_versions();
    check_waits();
  }
  return execution;
}

bool Database::is_current(const Version& version) const {
  const auto has_committed = [&](int id) { return transactions_[id].status == Status::committed; };
  return (version.creator == nobody || has_committed(version.creator)) &&
         (version.deleter == nobody || !has_committed(version.deleter));
}

std::vector<Row> Database::committed_rows() const {
  std::vector<Row> rows;
  for (const Version& version : versions_) {
    if (is_current(version)) insert_by_key(rows, version.row);
  }
  return rows;
}

bool Database::sees(int id, const Version& version) const {
  return includes(id, version.creator) &&
         (version.deleter == nobody || !includes(id, version.deleter));
}

int Database::lock_holder(int key) const {
  for (const Version& version : versions_) {
    if (version.row.key == key && !is_pending_insert(version) && holder(version) != nobody) {
      return holder(version);
    }
  }
  return nobody;
}

std::vector<int> Database::wanted_keys(int id) const {
  std::vector<int> keys;
  for (const Pending& pending : pending_) {
    if (log_[pending.execution].transaction != id) continue;
    for (const int target : pending.targets) keys.push_back(versions_[target].row.key);
  }
  return keys;
}

bool Database::is_running(int id) const {
  return id != nobody && !transactions_[id].has_ended();
}

/// Whether transaction `id` sees the changes of `writer`.
bool Database::includes(int id, int writer) const {
  if (writer == nobody) return true;
  const Transaction& other = transactions_[writer];
  if (writer == id) return other.status != Status::aborted;
  return other.status == Status::committed &&
         other.commit_number <= transactions_[id].snapshot.value_or(commits_);
}

int Database::holder(const Version& version) const {
  for (const int id : {version.creator, version.deleter, version.locker}) {
    if (is_running(id)) return id;
  }
  return nobody;
}

/// An INSERT stores its version first, and owns the key only once it has passed the unique check.
bool Database::is_pending_insert(const Version& version) const {
  if (version.created_in < 0) return false;
  const Execution& execution = log_[version.created_in];
  return execution.statement.kind == Statement::Kind::insert && !execution.reply;
}

void Database::finish_transaction(int execution) {
  const int id = log_[execution].transaction;
  Transaction& transaction = transactions_[id];
  if (log_[execution].statement.kind == Statement::Kind::rollback || transaction.has_ended()) {
    abort(id);
    answer(execution, {.rolled_back = true});
  } else if (ssi_.commit(id, commits_ + 1)) {
    transaction.status = Status::committed;
    transaction.commit_number = ++commits_;
    answer(execution, {});
  } else {
    fail(execution, Error::dependencies);
  }
}

void Database::start(int execution) {
  const int id = log_[execution].transaction;
  const Statement& statement = log_[execution].statement;
  Transaction& transaction = transactions_[id];
  if (!transaction.snapshot || transaction.level == Level::read_committed) {
    transaction.snapshot = commits_;
    if (transaction.level == Level::serializable) ssi_.join(id, commits_);
  }

  const bool is_insert = statement.kind == Statement::Kind::insert;
  if (is_insert ? !ssi_.write(id, statement.where.keys[0], -1) : !track_read(id, statement.where)) {
    fail(execution, Error::dependencies);
    return;
  }

  Pending pending{execution};
  const int count = static_cast<int>(versions_.size());
  if (is_insert) {
    pending.targets.push_back(count);
    versions_.push_back({.row = {statement.where.keys[0], statement.value},
                         .creator = id,
                         .created_in = execution});
  } else {
    observe(log_[execution]);
    for (int index = 0; index < count; ++index) {
      const Row& row = versions_[index].row;
      if (!sees(id, versions_[index]) || !statement.where.matches(row)) continue;
      // A SELECT sorts its rows before it locks them. A write locks them as the scan finds them.
      const auto goes_later = [&](int other) {
        return !statement.writes() && versions_[other].row.key > row.key;
      };
      pending.targets.insert(
          std::find_if(pending.targets.begin(), pending.targets.end(), goes_later), index);
    }
  }
  if (resume(pending) == Progress::blocked) pending_.push_back(std::move(pending));
}

void Database::observe(Execution& execution) const {
  const int id = execution.transaction;
  const auto recency = [&](int writer) {
    return writer == id ? commits_ + 1 : transactions_[writer].commit_number;
  };
  std::map<int, int> last_deleters;
  for (const Version& version : versions_) {
    if (sees(id, version)) {
      execution.observations.push_back({version.row.key, version.creator});
    } else if (version.deleter != nobody && includes(id, version.deleter)) {
      int& last = last_deleters.try_emplace(version.row.key, version.deleter).first->second;
      if (recency(version.deleter) > recency(last)) last = version.deleter;
    }
  }
  for (const Observation& seen : execution.observations) last_deleters.erase(seen.key);
  for (const auto& [key, deleter] : last_deleters) execution.observations.push_back({key, deleter});
}

bool Database::track_read(int id, const Where& where) {
  std::vector<int> found;
  std::vector<int> missed_writers;
  for (std::size_t index = 0; index < versions_.size(); ++index) {
    const Version& version = versions_[index];
    if (where.kind == Where::Kind::keys && !where.matches(version.row)) continue;
    if (sees(id, version)) {
      found.push_back(static_cast<int>(index));
      if (version.deleter != nobody) missed_writers.push_back(version.deleter);
    } else if (!includes(id, version.creator)) {
      missed_writers.push_back(version.creator);
    }
  }
  return ssi_.read(id, where, found, missed_writers);
}

Database::Progress Database::resume(Pending& pending) {
  Execution& execution = log_[pending.execution];
  const Statement& statement = execution.statement;
  if (statement.kind == Statement::Kind::insert) return resume_insert(pending);
  const int id = execution.transaction;
  const bool locks = statement.writes() || statement.kind == Statement::Kind::select_for_update;

  for (; !pending.targets.empty(); pending.targets.erase(pending.targets.begin())) {
    int index = pending.targets.front();
    if (locks) {
      if (transactions_[id].level == Level::read_committed) index = newest_version(index);
      const Version& version = versions_[index];
      if (const int blocker = holder(version); blocker != nobody && blocker != id) {
        return wait(pending.execution, blocker);
      }
      if (version.deleter != nobody && transactions_[id].level != Level::read_committed) {
        // For SELECT FOR UPDATE, PostgreSQL reports a deleted row as updated.
        const bool is_gone = version.successor < 0 && statement.writes();
        return fail(pending.execution,
                    is_gone ? Error::concurrent_delete : Error::concurrent_update);
      }
      const bool has_changed = index != pending.targets.front() || version.deleter != nobody;
      if (has_changed) observe_again(execution, version);
      if (version.deleter != nobody) continue;
      // The lock stays even if the newest version no longer matches.
      if (has_changed || !statement.writes()) versions_[index].locker = id;
      if (!statement.where.matches(version.row)) continue;
    }
    if (!statement.writes()) {
      pending.rows.push_back(versions_[index].row);
    } else if (!change(pending, index)) {
      return fail(pending.execution, Error::dependencies);
    }
    execution.matched.push_back(index);
  }
  return answer(pending.execution, {.rows = pending.rows});
}

/// Follows committed updates. The result may have been deleted, or be locked.
int Database::newest_version(int index) const {
  while (versions_[index].successor >= 0 && !is_running(versions_[index].deleter)) {
    index = versions_[index].successor;
  }
  return index;
}

/// At read committed, a statement that waited sees a row in a later state than its snapshot shows.
void Database::observe_again(Execution& execution, const Version& newest) const {
  const int key = newest.row.key;
  const int writer = newest.deleter == nobody ? newest.creator : newest.deleter;
  // If the writer deleted the row and inserted it again, the statement misses it, although it
  // matches both before and after. Keeping both observations lets the checker find that anomaly.
  const bool is_missed =
      newest.deleter != nobody &&
      std::any_of(versions_.begin(), versions_.end(), [&](const Version& version) {
        return version.row.key == key && version.creator == writer && version.deleter != writer &&
               execution.statement.where.matches(version.row);
      });
  for (Observation& seen : execution.observations) {
    if (seen.key == key && !is_missed) seen.writer = writer;
  }
  if (is_missed) execution.observations.push_back({key, writer});
}

Database::Progress Database::resume_insert(Pending& pending) {
  const int id = log_[pending.execution].transaction;
  const Row row = versions_[pending.targets.front()].row;
  bool is_duplicate = false;
  for (const Version& version : versions_) {
    if (version.row.key != row.key || is_pending_insert(version)) continue;
    // A row that is merely locked is a duplicate whatever its holder does next.
    for (const int writer : {version.creator, version.deleter}) {
      if (writer != id && is_running(writer)) return wait(pending.execution, writer);
    }
    is_duplicate = version.deleter == nobody && (version.creator == id || is_current(version));
    if (is_duplicate) break;
  }
  // A wait may have doomed the transaction. That error takes priority over a duplicate key, because
  // a retry can fix it.
  if (!ssi_.write(id, row.key, -1)) return fail(pending.execution, Error::dependencies);
  if (is_duplicate) return fail(pending.execution, Error::duplicate_key);
  return answer(pending.execution, {.rows = {row}});
}

/// Updates or deletes a version. Returns false if SSI forbids it.
bool Database::change(Pending& pending, int index) {
  const int id = log_[pending.execution].transaction;
  const Statement& statement = log_[pending.execution].statement;
  Row row = versions_[index].row;
  if (!ssi_.write(id, row.key, index)) return false;
  versions_[index].deleter = id;
  if (statement.kind != Statement::Kind::remove) {
    row.value = statement.value + (statement.kind == Statement::Kind::add ? row.value : 0);
    versions_[index].successor = static_cast<int>(versions_.size());
    versions_.push_back({.row = row, .creator = id, .created_in = pending.execution});
  }
  insert_by_key(pending.rows, row);
  return true;
}

Database::Progress Database::wait(int execution, int blocker) {
  const int id = log_[execution].transaction;
  log_[execution].waited_for = blocker;
  for (int next = blocker; next != nobody; next = transactions_[next].waits_for) {
    if (next == id) return fail(execution, Error::deadlock);
  }
  transactions_[id].status = Status::waiting;
  transactions_[id].waits_for = blocker;
  return Progress::blocked;
}

Database::Progress Database::answer(int execution, Reply reply) {
  log_[execution].reply = std::move(reply);
  log_[execution].answered_in = static_cast<int>(log_.size()) - 1;
  return Progress::finished;
}

Database::Progress Database::fail(int execution, Error error) {
  const int id = log_[execution].transaction;
  transactions_[id].error = error;
  abort(id);
  return answer(execution, {error});
}

void Database::abort(int id) {
  transactions_[id].status = Status::aborted;
  ssi_.abort(id);
  for (Version& version : versions_) {
    if (version.deleter != id) continue;
    version.deleter = nobody;
    version.successor = -1;
  }
}

void Database::resume_unblocked() {
  // A resumed statement can fail and so unblock an earlier one, which is why the search restarts.
  for (std::size_t i = 0; i < pending_.size();) {
    Transaction& waiter = transactions_[log_[pending_[i].execution].transaction];
    if (is_running(waiter.waits_for)) {
      ++i;
      continue;
    }
    waiter.status = Status::active;
    waiter.waits_for = nobody;
    if (resume(pending_[i]) == Progress::finished) {
      pending_.erase(pending_.begin() + static_cast<std::ptrdiff_t>(i));
    }
    i = 0;
  }
}

void Database::check_versions() const {
  for (const Version& version : versions_) {
    invariant(version.deleter == nobody || transactions_[version.deleter].status != Status::aborted,
              "an abort undoes its deletes");
    if (version.successor >= 0) {
      const Version& next = versions_[version.successor];
      invariant(next.row.key == version.row.key && next.creator == version.deleter,
                "an update replaces a version with one of the same row");
    }
    if (is_pending_insert(version)) continue;
    invariant(holder(version) == nobody || holder(version) == lock_holder(version.row.key),
              "a row has at most one lock holder");
    for (const Version& other : versions_) {
      if (&other == &version || other.row.key != version.row.key) continue;
      invariant(!is_current(version) || !is_current(other), "committed keys are unique");
    }
  }
}

void Database::check_waits() const {
  std::size_t waiting = 0;
  for (const Transaction& transaction : transactions_) {
    if (transaction.status != Status::waiting) continue;
    ++waiting;
    invariant(is_running(transaction.waits_for), "a wait ends when its blocker does");
    std::size_t length = 0;
    for (int next = transaction.waits_for; next != nobody; next = transactions_[next].waits_for) {
      invariant(++length < transactions_.size(), "no deadlock goes undetected");
    }
  }
  invariant(waiting == pending_.size(), "each waiting transaction has one unfinished statement");
}

}  // namespace distributed::transactions
