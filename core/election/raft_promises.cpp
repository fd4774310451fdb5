#include "election/raft_promises.hpp"

#include <algorithm>

namespace distributed::election {
namespace {

// The length of the common prefix.
std::size_t common(const Log& a, const Log& b) {
  std::size_t length = 0;
  while (length < a.size() && length < b.size() && a[length] == b[length]) ++length;
  return length;
}

}  // namespace

void RaftPromises::look(NodeId node, const NodeState& state) {
  Seen& seen = nodes_[node];
  const bool wrote = seen.log != *state.log;
  const bool reigns = state.leads && !(seen.led && seen.term == state.term);
  if (wrote && state.leads && !reigns && common(seen.log, *state.log) < seen.log.size()) {
    breach(RaftPromise::leader_append_only, node, state.term);
  }
  if (wrote) look_at_log(node, *state.log);
  if (reigns) look_at_leader(node, state);
  if (wrote || state.committed > seen.committed) look_at_applied(node, state);
  seen.led = state.leads;
  seen.term = state.term;
  seen.committed = state.committed;
  if (wrote) seen.log = *state.log;
}

void RaftPromises::breach(RaftPromise promise, NodeId node, std::uint32_t at) {
  if (!broken_) broken_ = {promise, node, at};
}

void RaftPromises::look_at_leader(NodeId node, const NodeState& state) {
  for (const Reign& reign : reigns_) {
    if (reign.term == state.term && reign.leader != node) {
      breach(RaftPromise::election_safety, node, state.term);
    }
  }
  const std::size_t same = common(applied_, *state.log);
  for (std::size_t i = same; i < applied_.size(); ++i) {
    if (committed_in_[i] >= state.term) continue;
    breach(RaftPromise::leader_completeness, node, static_cast<std::uint32_t>(i + 1));
  }
  reigns_.push_back({state.term, node, *state.log});
}

void RaftPromises::look_at_log(NodeId node, const Log& log) {
  for (const Seen& other : nodes_) {
    if (&other == &nodes_[node]) continue;
    // Find the last index at which the terms match. The logs must be identical up to there.
    std::size_t i = std::min(log.size(), other.log.size());
    while (i > 0 && log[i - 1].term != other.log[i - 1].term) --i;
    if (common(log, other.log) < i) {
      breach(RaftPromise::log_matching, node, static_cast<std::uint32_t>(i));
    }
  }
}

void RaftPromises::look_at_applied(NodeId node, const NodeState& state) {
  const Log& log = *state.log;
  const std::size_t same = common(applied_, log);
  if (same < std::min<std::size_t>(applied_.size(), state.committed)) {
    breach(RaftPromise::state_machine_safety, node, static_cast<std::uint32_t>(same + 1));
  }
  for (std::size_t i = applied_.size(); i < state.committed && i < log.size(); ++i) {
    applied_.push_back(log[i]);
    committed_in_.push_back(state.term);
    // A delayed ack can commit an entry after a later leader was elected, so check that the leaders
    // of later terms had the entry too.
    for (const Reign& reign : reigns_) {
      if (reign.term <= state.term || (i < reign.log.size() && reign.log[i] == log[i])) continue;
      breach(RaftPromise::leader_completeness, reign.leader, static_cast<std::uint32_t>(i + 1));
    }
  }
}

}  // namespace distributed::election
