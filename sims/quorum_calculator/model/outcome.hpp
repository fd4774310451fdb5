#pragma once
// What has happened in a run, as plain values. The narrator, the view, the story's goals and state() read this,
// and work none of it out again. Record a fact where it happens: on its Request in store.cpp, or in the Journal in
// model.cpp.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "internal/lists.hpp"
#include "quorum/rules.hpp"

namespace microsims::quorum_sim {

using distributed::contains;

/// What happened last. The start and the end of a request both count as `request`.
enum class Event { none, request, resize, quorum_change, crash_or_restart, delivery, drop };

/// Why a successful read returned what it did.
enum class Verdict {
  none,  ///< there is no such read
  stale,
  unacknowledged,  ///< it found a write that has failed or is still waiting
  lucky,           ///< it could have missed the write
  nothing_newer,   ///< it had to find the newest acknowledged version, with or without an overlap
  overlap          ///< some replicas lack it, but the read shares a replica with the write quorum
};

/// A write or a read, as the Store records it.
struct Request {
  bool is_write = false;
  int needed = 0;      // W or R
  int version = 0;     // the version written, or the newest one that a successful read got
  int confirmed = 0;   // for a read, the newest acknowledged version when it started
  int waited_for = 0;  // the W of that version's write, or 0 if there was none
  bool succeeded = false, over = false;
  bool is_held = false;     // for a write, whether it waits for its delayed messages
  bool by_luck = false;     // whether enough replicas lacked that version for a read to miss it
  bool is_earlier = false;  // whether a replica has crashed or restarted since it ended
  std::vector<int> asked{}, answered{};  // `answered` has those that counted, in order
  std::vector<int> received{};           // for a write, the replicas that it has reached
  Verdict verdict = Verdict::none;       // for a read, decided at the moment that it ends

  /// Whether this read missed a write that was acknowledged before it started.
  bool stale() const { return !is_write && succeeded && version < confirmed; }
};

/// A write to one of the replicas that the writer doesn't wait for.
struct DelayedWrite {
  std::uint64_t message;
  int node;
  bool is_held;
  float progress;  // from 0 at the writer, to 1 where it is held, to 2 at the replica
};

/// What a customer paid after a successful read.
struct Sale {
  std::size_t customer;  // counts up
  int version;
  bool is_stale;
  int earlier_version;  // what the customer before saw

  bool went_back() const { return version < earlier_version; }
};

/// What the model notes as the reader plays. The Store has the rest.
struct Journal {
  Event last_event = Event::none;
  int last_node = -1;             // the replica that the event happened to, if there is just one
  bool is_read_rejected = false;  // the last request wasn't sent, because too few replicas were up
  std::vector<int> picked;        // for the next read, which starts once there are R of them
  std::vector<Sale> sales;        // the last two since the last write
  std::size_t customers = 0;      // how many sales there have been in all
  int last_version_read = 1;
};

enum class Progress {
  none,
  waiting,
  succeeded,
  failed,
  rejected  ///< and it still would be; the Store's last request is an earlier one
};

/// One replica's part in the last write and the last read.
struct Replica {
  int version = 1;
  bool is_up = true;
  bool is_awaiting_write = false;  // a delayed write waits in front of it
  bool has_received_write = false;
  bool has_acknowledged = false;  // in time to count toward W
  bool is_asked = false;          // or picked for the next read
  int answered_version = 1;       // what it had when the last read reached it
  bool has_answered = false;
  bool is_in_overlap = false;
};

struct Outcome {
  distributed::Quorum quorum{};
  Journal journal;

  /// The last write that was sent, and the last read since that write or the release of one of its messages.
  std::optional<Request> last_write;
  std::optional<Request> last_read;
  bool is_busy = false;          // a request isn't over
  bool is_read_planned = false;  // one will follow the write by itself
  int latest_version = 1;
  int acknowledged_w = 0;  // the W of the last acknowledged write, or 0
  int delayed_writes = 0;

  Progress write = Progress::none;
  Progress read = Progress::none;
  std::vector<Replica> replicas;
  int up = 0;
  int down = 0;
  int lagging = 0;  // the replicas that are up and lack the newest acknowledged version
  /// The replicas in both the write quorum and the read quorum.
  std::vector<int> overlap;
  Verdict verdict = Verdict::none;
  /// The sale that the last read led to, unless a later read was rejected.
  std::optional<Sale> sale;
  /// How many replicas of a write quorum that read could count on. That is W, unless the write was unfinished
  /// or used a smaller W.
  int write_quorum_met = 0;

  /// Whether every read overlaps the last acknowledged write, which may have used another W.
  bool must_overlap = false;
  /// Whether that differs from what the settings guarantee, which then holds only from the next write on.
  bool awaits_next_write = false;
  /// Whether a read can be made to miss a write.
  bool can_read_stale = false;

  /// Whether the scene shows a successful read from the replicas that are up now.
  bool has_current_read() const { return sale && !last_read->is_earlier; }
  /// Whether it shows an acknowledged write, and such a read or one that is being picked or in flight.
  bool has_both_quorums() const {
    const bool is_reading = !journal.picked.empty() || read == Progress::waiting;
    return write == Progress::succeeded && (is_reading || has_current_read());
  }
  /// Whether fewer replicas could have quorums that overlap and survive this many crashes.
  bool has_needless_replicas() const { return quorum.n > 2 * down + 1; }
  bool has_write_failed() const { return write == Progress::failed; }
  bool has_read_failed() const { return read == Progress::failed || read == Progress::rejected; }
  /// The zero-based numbers of the replicas for which `is_wanted` is true.
  std::vector<int> replicas_where(const auto& is_wanted) const {
    return distributed::indexes_where<int>(replicas.size(),
                                           [&](int node) { return is_wanted(replicas[node]); });
  }
};

class Store;
Outcome outcome_of(const distributed::Quorum& quorum, const Store& store, const Journal& journal);

}  // namespace microsims::quorum_sim
