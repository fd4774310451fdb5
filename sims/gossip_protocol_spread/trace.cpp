// Tracing a node's news back to the source.

#include <algorithm>

#include "gossip_protocol_spread/model.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = gossip_protocol_spread_texts;

std::optional<std::uint32_t> GossipProtocolSpread::traced() const {
  if (traced_number_ == 0) return std::nullopt;
  return traced_number_ - 1;
}

std::vector<std::uint32_t> GossipProtocolSpread::path_to(std::uint32_t node) const {
  if (!started_ || !knows(node)) return {};
  std::vector<std::uint32_t> path{node};
  while (path.back() != first_) path.push_back(nodes_[path.back()].heard_from);
  std::reverse(path.begin(), path.end());
  return path;
}

std::uint32_t GossipProtocolSpread::last_to_hear() const {
  const auto when = [this](std::uint32_t node) {
    return std::pair{nodes_[node].heard_round, nodes_[node].heard_at.count()};
  };
  std::uint32_t last = first_;
  for (std::uint32_t node = 0; node < nodes_.size(); ++node) {
    if (knows(node) && when(node) > when(last)) last = node;
  }
  return last;
}

// It is low in the crowd, near the status line, and heard late enough to have a path worth seeing.
std::uint32_t GossipProtocolSpread::node_to_invite() const {
  const std::uint32_t last = last_to_hear();
  const std::size_t long_path = path_to(last).size() - 1;
  for (std::uint32_t node = options_.nodes * 7 / 9; node < options_.nodes; ++node) {
    if (node != last && path_to(node).size() >= long_path) return node;
  }
  return last;
}

std::string GossipProtocolSpread::trace_in_words(std::size_t most_hops_named) const {
  const std::uint32_t node = traced_number_ - 1;
  const std::string name = node_name(static_cast<int>(node));
  if (node == down()) return fill(texts::pick_down, {{"node", name}});
  if (!knows(node)) return fill(texts::trace_unaware, {{"node", name}});
  if (node == first_) return fill(texts::trace_source, {{"node", name}, {"down", down_number()}});

  const std::vector<std::uint32_t> path = path_to(node);
  const std::size_t hops = path.size() - 1;
  const std::string source = node_name(static_cast<int>(first_));
  const std::uint32_t round = nodes_[node].heard_round;
  if (hops == 1)
    return fill(texts::trace_direct, {{"node", name}, {"source", source}, {"round", round}});
  if (hops > most_hops_named) {
    return fill(texts::trace_hops,
                {{"node", name}, {"source", source}, {"round", round}, {"hops", hops}});
  }
  const std::vector<int> relays(path.begin() + 1, path.end() - 1);
  return fill(
      texts::trace_relays,
      {{"node", name}, {"source", source}, {"round", round}, {"relays", node_names(relays)}});
}

}  // namespace microsims
