#include "raft_turns.hpp"

#include <algorithm>
#include <utility>

#include "../../election/ballot.hpp"
#include "../lists.hpp"

namespace distributed::raft_turns {
namespace {

election::LogPosition end_of(const Log& log) {
  return {log.empty() ? 0 : log.back().term, static_cast<std::uint32_t>(log.size())};
}

}  // namespace

Election Cluster::elect(std::size_t candidate) {
  Election election{candidate};
  std::size_t votes = 0;
  for (std::size_t voter = 0; voter < node_count; ++voter) {
    election.votes[voter] = at_least_as_up_to_date(end_of(log(candidate)), end_of(logs_[voter]));
    votes += election.votes[voter];
  }
  election.is_won = 2 * votes > node_count;
  ++term_;
  leader_.reset();
  if (election.is_won) leader_ = candidate;
  commit();
  return election;
}

void Cluster::append() {
  if (can_append()) logs_[*leader_].push_back({term_, ++writes_});
}

Log Cluster::copy_to(std::size_t follower) {
  const std::optional<Entry> entry = next_entry(follower);
  if (!entry) return {};
  Log& own = logs_[follower];
  const auto conflict = own.begin() + static_cast<std::ptrdiff_t>(matching(follower));
  Log overwritten{conflict, own.end()};
  own.erase(conflict, own.end());
  own.push_back(*entry);
  for (const Entry& each : overwritten) {
    if (is_committed(each) && !contains(erased_, each)) erased_.push_back(each);
  }
  commit();
  return overwritten;
}

void Cluster::set_term_rule(bool is_on) {
  has_term_rule_ = is_on;
  commit();
}

std::optional<Entry> Cluster::next_entry(std::size_t node) const {
  if (!leader_ || matching(node) == logs_[*leader_].size()) return std::nullopt;
  return logs_[*leader_][matching(node)];
}

bool Cluster::is_committed(const Entry& entry) const {
  return contains(committed_, entry);
}

std::size_t Cluster::matching(std::size_t node) const {
  const Log &own = log(node), &leading = logs_[*leader_];
  return static_cast<std::size_t>(
      std::mismatch(own.begin(), own.end(), leading.begin(), leading.end()).first - own.begin());
}

void Cluster::commit() {
  if (!leader_) return;
  // With three nodes, the leader and the follower that matches most of its log are a majority.
  std::size_t on_majority = 0;
  for (std::size_t node = 0; node < node_count; ++node) {
    if (node != *leader_) on_majority = std::max(on_majority, matching(node));
  }
  const Log& own = logs_[*leader_];
  if (on_majority == 0 || (has_term_rule_ && own[on_majority - 1].term != term_)) return;
  for (std::size_t i = 0; i < on_majority; ++i) {
    if (!is_committed(own[i])) committed_.push_back(own[i]);
  }
}

}  // namespace distributed::raft_turns
