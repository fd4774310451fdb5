#include "ssi.hpp"

#include <algorithm>

#include "../invariant.hpp"
#include "../lists.hpp"

namespace distributed::transactions {

void Ssi::join(int id, int snapshot) {
  members_.emplace(id, Member{snapshot});
}

bool Ssi::read(int id, const Where& where, const std::vector<int>& versions,
               const std::vector<int>& missed_writers) {
  if (!members_.contains(id)) return true;
  // PostgreSQL checks for a doomed transaction at each row that it examines, so a lookup of a
  // missing key still succeeds.
  if (is_doomed(id)) return versions.empty() && missed_writers.empty();
  Member& reader = members_.at(id);
  if (where.kind != Where::Kind::keys) reader.has_read_table = true;
  reader.keys_read.insert(reader.keys_read.end(), where.keys.begin(), where.keys.end());
  reader.versions_read.insert(reader.versions_read.end(), versions.begin(), versions.end());
  for (const int writer : missed_writers) {
    if (!add_conflict({id, writer}, id)) return false;
  }
  return true;
}

bool Ssi::write(int id, int key, int version) {
  if (!members_.contains(id)) return true;
  if (is_doomed(id)) return false;
  Member& writer = members_.at(id);
  writer.has_written = true;
  for (const auto& [other, reader] : members_) {
    const bool overlaps =
        reader.state != State::committed || reader.commit_number > writer.snapshot;
    const std::vector<int>& marks = version < 0 ? reader.keys_read : reader.versions_read;
    const bool has_read = reader.has_read_table || contains(marks, version < 0 ? key : version);
    if (other != id && overlaps && has_read && !add_conflict({other, id}, id)) return false;
  }
  return true;
}

bool Ssi::commit(int id, int commit_number) {
  if (!members_.contains(id)) return true;
  if (is_doomed(id)) return false;
  members_.at(id).state = State::committed;
  members_.at(id).commit_number = commit_number;
  // The pivot is the victim, because its retry won't overlap this transaction again.
  for (const Conflict& second : conflicts_) {
    if (second.writer != id) continue;
    for (const Conflict& first : conflicts_) {
      if (first.writer == second.reader && is_dangerous(first.reader, first.writer, id)) {
        invariant(members_.at(first.writer).state == State::running, "a commit is final");
        members_.at(first.writer).state = State::doomed;
      }
    }
  }
  return true;
}

void Ssi::abort(int id) {
  if (members_.contains(id)) members_.at(id).state = State::aborted;
}

bool Ssi::is_doomed(int id) const {
  return members_.contains(id) && members_.at(id).state == State::doomed;
}

/// Whether the transaction has committed or still may.
bool Ssi::can_commit(int id) const {
  return members_.contains(id) &&
         (members_.at(id).state == State::running || members_.at(id).state == State::committed);
}

bool Ssi::is_dangerous(int in, int pivot, int out) const {
  if (!can_commit(in) || !can_commit(pivot) || members_.at(out).state != State::committed) {
    return false;
  }
  const int out_commit = members_.at(out).commit_number;
  const auto committed_earlier = [&](const Member& member) {
    return member.state == State::committed && member.commit_number < out_commit;
  };
  const Member& first = members_.at(in);
  if (committed_earlier(first) || committed_earlier(members_.at(pivot))) return false;
  // A transaction that only read can go first in the serial order, unless it saw `out` commit.
  const bool is_read_only = first.state == State::committed && !first.has_written;
  return !is_read_only || out_commit <= first.snapshot;
}

bool Ssi::add_conflict(Conflict conflict, int actor) {
  const int reader = conflict.reader;
  const int writer = conflict.writer;
  if (!can_commit(reader) || !can_commit(writer)) return true;
  if (contains(conflicts_, conflict)) return true;
  conflicts_.push_back(conflict);
  const bool is_safe = std::none_of(conflicts_.begin(), conflicts_.end(), [&](Conflict other) {
    return (other.reader == writer && is_dangerous(reader, writer, other.writer)) ||
           (other.writer == reader && is_dangerous(other.reader, reader, writer));
  });
  if (is_safe) return true;
  if (writer == actor || members_.at(writer).state == State::committed) return false;
  members_.at(writer).state = State::doomed;
  return true;
}

}  // namespace distributed::transactions
