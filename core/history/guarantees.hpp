#pragma once
// The four session guarantees, which say what a client may expect of replicas that lag, and the
// levels that they form together.
//
//   broken_guarantees(history) & monotonic_reads;     // a client's reads went back in time
//   is_pram_consistent(history);                      // the first three guarantees below hold
//   is_causally_consistent(history);                  // all four hold
//
//   read your writes      a client reads nothing older than what it wrote before
//   monotonic reads       a client reads nothing older than what it read before
//   monotonic writes      all clients see a client's writes in the order it made them
//   writes follow reads   all clients see a write after the values that its writer had read
//
// How a history is checked: for each client, its operations and all other clients' writes must fit
// into one order in which every read sees the last write before it. The client's reads are put into
// that order one after the other, each as late as it fits. A read that fits only before an earlier
// write of the client to the same register breaks read your writes. One that fits only before an
// earlier read breaks monotonic reads. Either read also breaks monotonic writes if it would fit at
// the end when each client's writes may be reordered. A read breaks writes follow reads if it fits
// only when a write may come before the values that its writer had read.
//
// If no read is misplaced, every client has such an order: that is PRAM consistency, and causal
// consistency if writes also follow reads. Two writes are ordered only by the clients that made and
// read them: two clients may see independent writes in opposite orders.
//
// Sources: D. B. Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS
// 1994; J. Brzezinski, C. Sobaniec and D. Wawrzyniak, "Session Guarantees to Achieve PRAM
// Consistency of Replicated Shared Objects", PPAM 2003, and "From Session Causality to Causal
// Consistency", PDP 2004, for what they amount to together; R. J. Lipton and J. S. Sandberg, "PRAM:
// A Scalable Shared Memory", Princeton CS-TR-180-88, 1988; M. Ahamad et al., "Causal Memory:
// Definitions, Implementation, and Programming", Distributed Computing 9, 1995; names as in P.
// Viotti and M. Vukolic, "Consistency in Non-Transactional Distributed Storage Systems", ACM
// Computing Surveys 49(1), 2016.

#include "operation.hpp"
#include "verdict.hpp"

namespace distributed::history {

enum Guarantee : unsigned {
  read_your_writes = 1,
  monotonic_reads = 2,
  monotonic_writes = 4,
  writes_follow_reads = 8,
};

/// A bitmask of the guarantees that a history violates. Takes about linear time if a short search
/// finds a single order of all operations. Otherwise it takes cubic time, and throws
/// Undecided if there are more than 50,000 operations. All functions here throw as
/// check_distinct_writes() does.
unsigned broken_guarantees(const History& history);

/// Whether all guarantees in the bitmask `wanted` hold. Answers `undecided` if that takes more than
/// `most` states, counting each pair of operations that it compares as one state.
Verdict decide_guarantees(const History& history, unsigned wanted, std::size_t most);

bool is_pram_consistent(const History& history);
bool is_causally_consistent(const History& history);

bool has_read_your_writes(const History& history);
bool has_monotonic_reads(const History& history);
bool has_monotonic_writes(const History& history);
bool has_writes_follow_reads(const History& history);

}  // namespace distributed::history
