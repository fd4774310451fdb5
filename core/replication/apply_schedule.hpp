#pragma once
// When a replica's readers see each entry of its log: entries are applied in order, one at a time.
//
//   ApplySchedule applied;
//   applied.append(now, milliseconds(2));        // takes 2 ms to apply, after earlier entries
//   applied.visible(now);                        // how many entries readers see
//   applied.append(now, seconds(5));             // a long transaction: later entries wait for it
//
//   received  | 1 | 2 |     3 | 4 |
//   visible     --1-- --2-- ------3------ --4--
//
// This is Lindley's recursion in whole microseconds (lag/lindley.hpp): work on an entry starts once
// it has arrived and the previous entry is visible. All times are known in advance, so the caller
// can advance in steps of any size.

#include <cstddef>
#include <vector>

#include "../simulation/time.hpp"

namespace distributed::replication {

using simulation::Time;

class ApplySchedule {
 public:
  /// Adds an entry that arrives now and takes `work` to apply. Negative work counts as 0.
  void append(Time now, Time work);

  /// Forgets all entries but the first `length`.
  void truncate(std::size_t length);

  /// Stops and resumes applying entries. An entry that was partly applied starts over on resume.
  void stop(Time now);
  void resume(Time now);

  /// How many entries are applied at `now`, which must not be before the last call that changed the
  /// schedule.
  std::size_t visible(Time now) const;

  /// When the entry at index `entry` becomes visible; `never` while it is held up by stop().
  Time visible_at(std::size_t entry) const { return entries_.at(entry).at; }

  std::size_t size() const { return entries_.size(); }

 private:
  struct Entry {
    Time work, at;
  };

  void schedule(std::size_t entry, Time from);

  std::vector<Entry> entries_;
  bool stopped_ = false;
};

}  // namespace distributed::replication
