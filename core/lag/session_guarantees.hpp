#pragma once
// Session guarantees: what one client may expect from replicas that lag. These functions find
// violations in a history of reads and writes.
//
//   History history{{Operation::write, ann, "post", 7},      // Ann writes version 7
//                   {Operation::read, ann, "post", 6}};      // and reads an older one elsewhere
//   read_your_writes_violations(history);                    // {1 contradicts 0}: history indexes
//   monotonic_reads_violations(history);                     // none
//
// Versions of a key are numbered in the order of the leader's log; 0 means that the key doesn't
// exist yet. A history must list each session's operations in the order they happened. There are no
// guarantees between sessions.
//
// Source: D. B. Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS
// 1994.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace distributed {

/// One read or write by one client.
struct Operation {
  enum Kind { read, write };

  Kind kind = read;
  std::uint32_t session = 0;
  std::string key;
  std::uint64_t version = 0;  // the version that was read or written
};

using History = std::vector<Operation>;

/// A stale read, as two indexes into the history. `contradicts` is the earlier operation, in the
/// same session and on the same key, that read or wrote a newer version than `read` returned. If
/// there are several, it is the one with the newest version.
struct Violation {
  std::size_t read = 0, contradicts = 0;
  friend constexpr bool operator==(const Violation&, const Violation&) = default;
};

/// Reads that miss a write that their own session made before, in the order of the history.
std::vector<Violation> read_your_writes_violations(const History& history);

/// Reads that see an older version than their own session read before, in the order of the history.
std::vector<Violation> monotonic_reads_violations(const History& history);

}  // namespace distributed
