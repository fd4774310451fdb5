#pragma once
// Raft's rules for votes: which candidate gets one, and when a candidate has enough. Messages are
// sent elsewhere (raft.hpp).
//
//   Ballot ballot;                                   // term 0, no vote given
//   ballot.enter(2);                                 // true: a message from term 2 arrived
//   ballot.grants(2, 1, {1, 5}, {1, 4});             // true: node 1 may have the vote
//   ballot.voted_for = 1;
//   ballot.grants(2, 0, {1, 9}, {1, 4});             // false: only one vote per term
//
//   Votes votes;
//   votes.add(0);
//   votes.add(2);
//   votes.add(2);                                    // the same vote again counts once
//   votes.count() >= majority_of(3);                 // true
//
// Source: D. Ongaro and J. Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX
// ATC 2014, sections 5.2 and 5.4.1.

#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "../order/counter.hpp"
#include "../simulation/network.hpp"

namespace distributed::election {

using simulation::NodeId;

/// The last entry of a log; (0, 0) is an empty log.
struct LogPosition {
  std::uint32_t term = 0;
  std::uint32_t index = 0;

  friend bool operator==(const LogPosition&, const LogPosition&) = default;
};

/// Whether a log that ends at `candidate` is at least as up to date as one that ends at `voter`: a
/// later last term wins, in the same term the longer log (Raft, section 5.4.1).
constexpr bool at_least_as_up_to_date(LogPosition candidate, LogPosition voter) {
  if (candidate.term != voter.term) return candidate.term > voter.term;
  return candidate.index >= voter.index;
}

/// The smallest majority of a cluster. `nodes` counts every node, whether it is up or down.
constexpr std::size_t majority_of(std::size_t nodes) {
  return nodes / 2 + 1;
}

/// A node's term, and the candidate that it voted for in that term. Raft writes both to disk before
/// it answers.
struct Ballot {
  std::uint32_t term = 0;
  std::optional<NodeId> voted_for;

  /// Advances to a higher term and clears the vote. Returns false, and changes nothing, if `later`
  /// is not higher than the current term.
  bool enter(std::uint32_t later) {
    if (later <= term) return false;
    term = later;
    voted_for.reset();
    return true;
  }

  /// Becomes a candidate: starts a new term and votes for itself. Throws std::out_of_range if the
  /// term would overflow.
  void stand(NodeId self) {
    count_up(term, "ballot: the term");
    voted_for = self;
  }

  /// Whether this node, whose log ends at `own_log`, votes for a candidate of term `asked` whose
  /// log ends at `candidate_log`. It votes only in its present term, for only one candidate (which
  /// may ask again), and never for one whose log is behind.
  bool grants(std::uint32_t asked, NodeId candidate, LogPosition candidate_log,
              LogPosition own_log) const {
    return asked == term && (!voted_for || *voted_for == candidate) &&
           at_least_as_up_to_date(candidate_log, own_log);
  }
};

/// The nodes that voted for a candidate, or that have responded to a leader. Each node counts once,
/// however often its answer arrives. Nodes are numbered 0 ... 63.
class Votes {
 public:
  constexpr void clear() { voters_ = 0; }
  /// Throws std::out_of_range unless voter < 64.
  constexpr void add(NodeId voter) {
    if (voter >= 64) throw_out_of_range("Votes: there is no room for voter ", voter);
    voters_ |= std::uint64_t{1} << voter;
  }
  constexpr bool has(NodeId voter) const { return voter < 64 && (voters_ >> voter & 1) != 0; }

  constexpr std::size_t count() const { return static_cast<std::size_t>(std::popcount(voters_)); }

 private:
  std::uint64_t voters_ = 0;
};

}  // namespace distributed::election
