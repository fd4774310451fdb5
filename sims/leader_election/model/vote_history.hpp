#pragma once
// Who voted for whom in each recent Raft term. A node forgets its vote when it moves on to a new
// term, so the scene needs this record to show an election after it has ended.

#include <cstdint>
#include <optional>
#include <vector>

#include "election/electorate.hpp"

namespace microsims {

struct TermVotes {
  using NodeId = distributed::simulation::NodeId;
  enum class Outcome { voting, won, split, failed };

  std::uint32_t term = 0;
  std::vector<std::optional<NodeId>> choices{};  // indexed by voter
  std::optional<NodeId> winner{};
  Outcome outcome = Outcome::voting;

  /// The nodes that voted for themselves.
  std::vector<NodeId> candidates() const;
};

class VoteHistory {
 public:
  /// Call this after every event.
  void update(const distributed::election::Electorate& nodes);
  /// In ascending order of term.
  const std::vector<TermVotes>& terms() const { return terms_; }

  /// The term that the cluster started in, whose election nobody saw.
  std::uint32_t initial_term() const { return initial_term_; }

 private:
  std::uint32_t initial_term_ = 0;
  std::vector<TermVotes> terms_;
};

}  // namespace microsims
