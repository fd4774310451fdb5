#pragma once
// The vocabulary of single-decree Paxos, in which three acceptors choose one value.
//
//   phase 1   proposer ──Prepare(b)──────────────────► acceptor
//             proposer ◄──Promise(b, last accepted)─── acceptor
//   phase 2   proposer ──Accept(b, v)────────────────► acceptor
//             proposer ◄──Accepted(b, v)────────────── acceptor
//
// L. Lamport, "Paxos Made Simple", ACM SIGACT News 32(4), 2001, section 2.2.

#include <bit>
#include <cstdint>

namespace distributed::paxos {

/// Numbers an attempt to get a value chosen. Ballots start at 1, and 0 means none.
using Ballot = std::uint32_t;
using Value = std::uint32_t;

inline constexpr unsigned proposer_count = 2, acceptor_count = 3;

/// A set of acceptors, with one bit for each.
using AcceptorSet = std::uint8_t;

constexpr AcceptorSet only(unsigned acceptor) {
  return static_cast<AcceptorSet>(1u << acceptor);
}
constexpr bool is_majority(AcceptorSet acceptors) {
  return 2 * std::popcount(acceptors) > static_cast<int>(acceptor_count);
}

struct Proposal {
  Ballot ballot = 0;
  Value value = 0;

  bool exists() const { return ballot != 0; }
  bool operator==(const Proposal&) const = default;
};

struct Message {
  enum class Kind : std::uint8_t { prepare, promise, accept, accepted, reject };
  Kind kind = Kind::prepare;
  Ballot ballot = 0;  ///< the attempt that this message belongs to
  /// In Accept and Accepted, the proposal. In Promise, the last one that the acceptor accepted.
  Proposal proposal{};
  Ballot promised = 0;  ///< in Reject, the higher ballot that the acceptor has promised

  bool operator==(const Message&) const = default;
};

}  // namespace distributed::paxos
