#pragma once
// The few words beside a node that say what it is doing, and why.

#include <optional>
#include <string>

#include "leader_election/model/model.hpp"

namespace microsims::election_scene {

struct Caption {
  std::string words{};
  Tone tone = Tone::plain;
  bool is_violation = false;  // a committed entry was overwritten
};

struct Finding {
  enum class Kind {
    split_brain,
    discarded,
    stranded,
    no_majority,
    deposed,
    stale,
    pre_vote_failed
  };

  Kind kind{};
  NodeId node = 0;
  Caption caption{};
};

struct Tally {
  const TermVotes& votes;
  std::vector<NodeId> voters{};  // the winner, or else each candidate, followed by its voters
  int missing = 0;               // the votes that a lone candidate still needs
  Caption outcome{};
};

/// "Leader", "Candidate", "Down"
std::string role_words(const LeaderElection& model, NodeId node);
/// While a candidate is still running, only the votes that have reached it count.
Tally tally_of(const LeaderElection& model, const TermVotes& votes);
/// The most important thing that has gone wrong, or has been prevented, since the last fault.
std::optional<Finding> finding_of(const LeaderElection& model);
/// The node's part in the current election.
Caption caption_of(const LeaderElection& model, NodeId node);
/// What the last move did to the node, or else how the leader's log stands.
Caption caption_of(const LogsByHand& logs, std::size_t node);

}  // namespace microsims::election_scene
