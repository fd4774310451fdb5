#include "leader_election/model/vote_history.hpp"

#include <algorithm>

#include "internal/lists.hpp"

namespace microsims {

using distributed::election::ElectionMessage;
using distributed::election::Electorate;
using distributed::simulation::NodeId;

namespace {

constexpr std::size_t terms_kept = 8;

void update_outcome(TermVotes& votes, const Electorate& nodes) {
  using Kind = ElectionMessage::Kind;
  using Outcome = TermVotes::Outcome;
  const auto& raft = nodes.raft();
  const auto is_running = [&](NodeId node) {
    return votes.choices[node] == node && raft.term(node) == votes.term;
  };
  bool is_open = false;
  for (const auto& packet : nodes.cluster().in_flight()) {
    is_open |= packet.kind == Kind::vote_request && is_running(packet.from);
    is_open |= packet.kind == Kind::vote && is_running(packet.to);
  }
  const auto& victories = raft.victories();
  for (auto won = victories.rbegin(); won != victories.rend() && won->term >= votes.term; ++won) {
    if (won->term == votes.term) votes.winner = won->leader;
  }
  NodeId cast = 0;
  for (const auto& choice : votes.choices) cast += choice.has_value();
  // If too few nodes voted for anyone to win, the rivalry isn't to blame.
  const bool is_split = votes.candidates().size() > 1 && 2 * cast > nodes.size();
  votes.outcome = votes.winner ? Outcome::won
                  : is_open    ? Outcome::voting
                  : is_split   ? Outcome::split
                               : Outcome::failed;
}

}  // namespace

std::vector<NodeId> TermVotes::candidates() const {
  return distributed::indexes_where(choices.size(),
                                    [this](NodeId node) { return choices[node] == node; });
}

void VoteHistory::update(const Electorate& nodes) {
  if (!nodes.is_raft()) return;
  for (NodeId node = 0; node < nodes.size(); ++node) {
    const auto choice = nodes.raft().vote(node);
    if (!choice) continue;
    const std::uint32_t term = nodes.raft().term(node);
    auto votes = std::find_if(terms_.begin(), terms_.end(),
                              [term](const TermVotes& each) { return each.term >= term; });
    if (votes == terms_.end() || votes->term != term) {
      votes = terms_.insert(votes, {term, std::vector<std::optional<NodeId>>(nodes.size())});
    }
    votes->choices[node] = choice;
  }
  if (initial_term_ == 0 && !terms_.empty()) initial_term_ = terms_.back().term;
  while (terms_.size() > terms_kept) terms_.erase(terms_.begin());
  for (TermVotes& votes : terms_) update_outcome(votes, nodes);
}

}  // namespace microsims
