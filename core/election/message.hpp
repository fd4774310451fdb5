#pragma once
// The messages by which nodes agree on a leader and on its log, in Raft or in Bully. Both use one
// type, so that code that traces messages works with either algorithm.
//
//   Raft    pre-vote?     vote?         yes / no     heartbeat   append(entries)   ack
//   Bully   election      answer                     heartbeat   coordinator

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "ballot.hpp"

namespace distributed::election {

/// An entry of a log.
struct LogEntry {
  std::uint32_t term = 0;  ///< the term of the leader that created the entry
  /// The client write's number, from 1, or 0 for the no-op that starts a leader's term.
  std::uint32_t write = 0;

  friend bool operator==(const LogEntry&, const LogEntry&) = default;
};
using Log = std::vector<LogEntry>;

/// Where a log ends.
inline LogPosition end_of(const Log& log) {
  return log.empty() ? LogPosition{}
                     : LogPosition{log.back().term, static_cast<std::uint32_t>(log.size())};
}

struct ElectionMessage {
  enum class Kind : std::uint8_t {
    pre_vote_request,
    pre_vote,
    vote_request,
    vote,
    refusal,  ///< denies a vote or a pre-vote
    heartbeat,
    append,  ///< a heartbeat that carries entries
    ack,
    election,
    answer,
    coordinator
  };
  Kind kind = Kind::heartbeat;
  /// In an ack, whether the follower accepted the append. If so, its log matches the leader's up to
  /// `log.index`.
  bool taken = false;
  /// The sender's term. In Bully, the round of the election that is being held or answered.
  std::uint32_t term = 0;
  /// In a vote request, the end of the candidate's log. In an append, the entry just before
  /// `entries`. In an ack that is not `taken`, where the leader should retry.
  LogPosition log{};
  std::uint32_t committed = 0;  ///< how many entries the leader knows to be committed

  static constexpr std::uint32_t most_entries = 4;
  std::uint32_t count = 0;  ///< how many of `entries` are in use
  std::array<LogEntry, most_entries> entries{};
};

/// The name of a message kind, such as "vote-request" or "vote".
std::string_view name_of(ElectionMessage::Kind kind);

/// A message as a transcript shows it (simulation/transcript.hpp).
std::string describe(const ElectionMessage& message);

}  // namespace distributed::election
