#include "partition/shard_map.hpp"

#include <utility>

#include "internal/arguments.hpp"
#include "internal/lists.hpp"
#include "internal/partition/scaled_weights.hpp"
#include "partition/relative_weights.hpp"
#include "text/error.hpp"

namespace distributed {

ShardMap::ShardMap(std::size_t shards, std::vector<Node> nodes)
    : nodes_(std::move(nodes)), size_(shards) {
  if (shards == 0) throw_invalid_argument("there must be at least one shard");
  level();
}

void ShardMap::join(Node node) {
  nodes_.add(std::move(node));
  level();
}

void ShardMap::leave(NodeId id) {
  nodes_.remove(id);
  level();
}

void ShardMap::reweight(NodeId id, double weight) {
  nodes_.set_weight(id, weight);
  level();
}

NodeId ShardMap::owner(std::size_t shard) const {
  require_index("shard", shard, size_);
  if (owners_.empty()) throw_out_of_range("no node has joined");
  return owners_[shard];
}

std::vector<std::size_t> ShardMap::shards_of(NodeId id) const {
  nodes_.index(id);
  const auto is_its = [&](std::size_t shard) { return owners_[shard] == id; };
  return indexes_where<std::size_t>(owners_.size(), is_its);
}

void ShardMap::move(std::size_t shard, NodeId to) {
  require_index("shard", shard, size_);
  nodes_.index(to);
  owners_[shard] = to;
}

void ShardMap::split(std::size_t shard) {
  require_index("shard", shard, size_);
  ++size_;
  if (!owners_.empty()) owners_.insert(owners_.begin() + static_cast<long>(shard), owners_[shard]);
}

void ShardMap::merge(std::size_t shard) {
  require_index("shard", shard, size_);  // or the sum below could wrap around
  require_index("shard", shard + 1, size_);
  --size_;
  if (!owners_.empty()) owners_.erase(owners_.begin() + static_cast<long>(shard) + 1);
}

// How many shards each node should have. Shards are dealt one by one, each to the node with the
// highest weight / (2 * its shards so far + 1).
std::vector<std::size_t> ShardMap::shares() const {
  std::vector<std::size_t> owned(nodes_.size());
  for (const NodeId owner : owners_) {
    if (keeps_ties_ && nodes_.contains(owner)) ++owned[nodes_.index(owner)];
  }
  const std::vector<double> weights = scaled_weights(relative_weights(nodes_));
  std::vector<double> claims = weights;
  std::vector<std::size_t> shares(nodes_.size());
  for (std::size_t shard = 0; shard < size_; ++shard) {
    std::size_t due = 0;
    for (std::size_t node = 1; node < claims.size(); ++node) {
      const bool wins_tie =
          claims[node] == claims[due] && shares[node] < owned[node] && shares[due] >= owned[due];
      if (claims[node] > claims[due] || wins_tie) due = node;
    }
    ++shares[due];
    claims[due] = weights[due] / static_cast<double>(2 * shares[due] + 1);
  }
  return shares;
}

void ShardMap::level() {
  if (nodes_.empty()) {
    owners_.clear();
    return;
  }
  std::vector<std::size_t> due = shares();
  std::vector<std::size_t> free;
  for (std::size_t shard = 0; shard < size_; ++shard) {
    const bool has_owner = !owners_.empty() && nodes_.contains(owners_[shard]);
    if (has_owner && due[nodes_.index(owners_[shard])] > 0) {
      --due[nodes_.index(owners_[shard])];
    } else {
      free.push_back(shard);
    }
  }
  owners_.resize(size_);
  std::size_t node = 0;
  for (const std::size_t shard : free) {
    while (due[node] == 0) ++node;
    --due[node];
    owners_[shard] = nodes_[node].id;
  }
}

}  // namespace distributed
