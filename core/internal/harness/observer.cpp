#include "observer.hpp"

#include <algorithm>
#include <utility>

namespace distributed::simulation {

Observer::Observer(TestedCluster& cluster) : cluster_(cluster) {}

void Observer::look(After after) {
  const Time now = cluster_.now();
  arrived_.clear();
  for (const Envelope& message : in_flight_) {
    if (message.arrives_at == now && !message.is_lost) arrived_.push_back(message);
  }
  in_flight_.clear();
  cluster_.list_envelopes(in_flight_);

  sent_.clear();
  for (const Envelope& message : in_flight_) {
    if (message.id > last_seen_ && !message.is_copy) sent_.push_back(message);
  }
  std::sort(sent_.begin(), sent_.end(),
            [](const Envelope& a, const Envelope& b) { return a.id < b.id; });
  if (!sent_.empty()) last_seen_ = sent_.back().id;

  acts_.clear();
  nodes_.resize(cluster_.nodes()->size());
  const std::vector<node_state::Counts>& counts = cluster_.probe().counts;
  for (NodeId node = 0; node < nodes_.size(); ++node) {
    const auto is_its = [node](const Envelope& message) { return message.from == node; };
    const std::uint64_t syncs = node < counts.size() ? counts[node].syncs : 0;
    const bool has_synced = std::exchange(nodes_[node].syncs, syncs) != syncs;
    if (!has_synced && std::none_of(sent_.begin(), sent_.end(), is_its)) continue;
    acts_.push_back(act_of(node, after));
    if (has_synced) acts_.back().cues |= Act::syncs;
  }
}

Act Observer::act_of(NodeId node, After after) {
  const auto servers = static_cast<NodeId>(cluster_.servers());
  const bool heard_server = servers > 0 && has_heard(node, 0, servers - 1);
  const bool heard_client = has_heard(node, servers, UINT32_MAX);
  Act act{.node = node, .has_heard = heard_server || heard_client};
  std::uint64_t kinds = 0;
  std::size_t to_servers = 0;
  for (const Envelope& message : sent_) {
    if (message.from != node) continue;
    kinds |= std::uint64_t{1} << (message.kind % 64);
    to_servers += message.to < servers;
    if (has_heard(node, message.to, message.to)) {
      act.cues |= Act::replies;
    } else if (message.to >= servers) {
      act.cues |= Act::completes;
    } else if (heard_server) {
      act.cues |= Act::spreads;
    } else if (heard_client || after == After::step) {
      act.cues |= node < servers ? Act::forwards : Act::asks;
    }
  }

  if (node < servers && to_servers > 0) have_servers_talked_ = true;
  if (node >= servers && to_servers > 1) has_client_broadcast_ = true;

  Watched& watched = nodes_[node];
  const std::uint32_t crashes = cluster_.nodes()->crashes(node);
  if (std::exchange(watched.crashes, crashes) != crashes) watched.kinds = {};
  std::uint64_t recent_kinds = 0;
  for (const std::uint64_t earlier : watched.kinds) recent_kinds |= earlier;
  if ((kinds & ~recent_kinds) != 0) act.cues |= Act::is_new;
  watched.kinds[watched.acts++ % watched.kinds.size()] = kinds;
  return act;
}

bool Observer::has_heard(NodeId node, NodeId first_sender, NodeId last_sender) const {
  return std::any_of(arrived_.begin(), arrived_.end(), [&](const Envelope& message) {
    return message.to == node && message.from >= first_sender && message.from <= last_sender;
  });
}

}  // namespace distributed::simulation
