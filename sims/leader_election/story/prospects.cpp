#include "leader_election/story/prospects.hpp"

#include <algorithm>

#include "internal/lists.hpp"

namespace microsims::election_story {
namespace {

using distributed::raft_turns::Log, distributed::raft_turns::max_entries;

struct Logs {
  const Log &leader, &one, &other;

  explicit Logs(const distributed::raft_turns::Cluster& cluster)
      : leader(cluster.log(*cluster.leader())),
        one(cluster.log((*cluster.leader() + 1) % 3)),
        other(cluster.log((*cluster.leader() + 2) % 3)) {}
  std::size_t longest_follower() const { return std::max(one.size(), other.size()); }
};

std::uint32_t last_term(const Log& log) {
  return log.empty() ? 0 : log.back().term;
}

std::size_t entries_from_term_1(const Log& log) {
  return static_cast<std::size_t>(
      std::count_if(log.begin(), log.end(), [](const auto& entry) { return entry.term == 1; }));
}

}  // namespace

// The leader of term 2 must give the third node an entry, and still be shorter than the loser.
bool can_beat_longest_log(const distributed::raft_turns::Cluster& cluster) {
  if (!cluster.leader() || cluster.term() > longest_elections) return false;
  const Logs logs{cluster};
  if (cluster.term() == 1) return logs.longest_follower() + 2 <= max_entries;
  return logs.longest_follower() >
         std::max(logs.leader.size(), entries_from_term_1(logs.leader) + 1);
}

// The leader of term 2 must keep an entry to itself, in the place of one from term 1. The leader of
// term 3 commits that older one, and the leader of term 2 then comes back to overwrite it.
bool can_erase_committed(const distributed::raft_turns::Cluster& cluster) {
  if (!cluster.leader()) return false;
  const Logs logs{cluster};
  const auto can_come_back = [&](const Log& rival, const Log& voter) {
    const std::size_t place = entries_from_term_1(rival);
    return last_term(rival) == 2 && last_term(voter) <= 1 &&
           entries_from_term_1(logs.leader) > place;
  };
  switch (cluster.term()) {
    case 1:
      return logs.longest_follower() < max_entries;
    case 2:
      return last_term(logs.one) <= 1 && last_term(logs.other) <= 1 &&
             logs.longest_follower() > entries_from_term_1(logs.leader);
    case 3:
      return can_come_back(logs.one, logs.other) || can_come_back(logs.other, logs.one);
    default:
      return std::any_of(
          cluster.committed().begin(), cluster.committed().end(),
          [&](const auto& entry) { return !distributed::contains(logs.leader, entry); });
  }
}

}  // namespace microsims::election_story
