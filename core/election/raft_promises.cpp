#include "election/raft_promises.hpp"

#include <algorithm>

#include "text/error.hpp"

namespace distributed::election {
namespace {

// The length of the common prefix, which is known to be at least `length`.
std::size_t common(const Log& a, const Log& b, std::size_t length = 0) {
  while (length < a.size() && length < b.size() && a[length] == b[length]) ++length;
  return length;
}

}  // namespace

void RaftPromises::look(NodeId node, const NodeState& state) {
  Seen& seen = nodes_.at(node);
  if (!state.log) throw_invalid_argument("RaftPromises: the state has no log");
  const Log& log = *state.log;
  const std::size_t known = std::min({state.unchanged, seen.log.size(), log.size()});
  const std::size_t unchanged = common(seen.log, log, known);
  const bool dropped = unchanged < seen.log.size();
  const bool wrote = dropped || unchanged < log.size();
  const bool reigns = state.leads && !(seen.led && seen.term == state.term);
  if (dropped && state.leads && !reigns) breach(RaftPromise::leader_append_only, node, state.term);
  if (wrote) {
    seen.log.resize(unchanged);
    seen.log.insert(seen.log.end(), log.begin() + static_cast<std::ptrdiff_t>(unchanged),
                    log.end());
    seen.applied = std::min(seen.applied, unchanged);
    look_at_log(node, unchanged);
  }
  if (reigns) look_at_leader(node, state);
  if (wrote || state.committed > seen.committed) look_at_applied(node, state);
  seen.led = state.leads;
  seen.term = state.term;
  seen.committed = state.committed;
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

void RaftPromises::look_at_log(NodeId node, std::size_t unchanged) {
  const Log& log = nodes_[node].log;
  for (NodeId other = 0; other < nodes_.size(); ++other) {
    if (other == node) continue;
    const Log& others = nodes_[other].log;
    std::size_t& shared = shared_[std::min(node, other) * nodes_.size() + std::max(node, other)];
    shared = common(log, others, std::min(shared, unchanged));
    // Beyond their common prefix, two logs must never have the same term at an index.
    const std::size_t checked = std::max(shared, unchanged);
    std::size_t i = std::min(log.size(), others.size());
    while (i > checked && log[i - 1].term != others[i - 1].term) --i;
    if (i > checked) breach(RaftPromise::log_matching, node, static_cast<std::uint32_t>(i));
  }
}

void RaftPromises::look_at_applied(NodeId node, const NodeState& state) {
  const Log& log = *state.log;
  std::size_t& same = nodes_[node].applied;
  same = common(applied_, log, same);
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
