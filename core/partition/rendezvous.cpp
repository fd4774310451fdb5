#include "partition/rendezvous.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "hash/mix.hpp"
#include "hash/xxh64.hpp"
#include "internal/partition/scaled_weights.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed {

RendezvousPartitioner::RendezvousPartitioner(std::vector<Node> nodes) : nodes_(std::move(nodes)) {
  hash_names();
}

void RendezvousPartitioner::join(Node node) {
  nodes_.add(std::move(node));
  hash_names();
}

void RendezvousPartitioner::leave(NodeId id) {
  nodes_.remove(id);
  hash_names();
}

void RendezvousPartitioner::reweight(NodeId id, double weight) {
  nodes_.set_weight(id, weight);
  hash_names();
}

NodeId RendezvousPartitioner::owner(std::string_view key) const {
  return owner_of_hash(xxh64(key));
}

NodeId RendezvousPartitioner::owner_of_hash(std::uint64_t hash) const {
  if (nodes_.empty()) throw_out_of_range("rendezvous: no node has joined");
  std::size_t best = 0;
  if (equal_weights_) {
    // With equal weights, -w / ln(u) grows with u, so compare the bits and skip the logarithm.
    std::uint64_t highest = 0;
    for (std::size_t i = 0; i < names_.size(); ++i) {
      const std::uint64_t bits = mix_64(names_[i] ^ hash) >> 12;
      if (bits > highest) {
        highest = bits;
        best = i;
      }
    }
  } else {
    double highest = 0;
    for (std::size_t i = 0; i < names_.size(); ++i) {
      const double offered = bid(i, hash);
      if (offered > highest) {
        highest = offered;
        best = i;
      }
    }
  }
  return nodes_[best].id;
}

std::vector<NodeId> RendezvousPartitioner::preference_list(std::string_view key,
                                                           std::size_t replicas) const {
  const std::uint64_t hash = xxh64(key);
  struct Bid {
    double amount;
    const Node* node;
    std::size_t place_in_rack = 0;
  };
  const auto comes_first = [](const Bid& a, const Bid& b) {
    if (a.place_in_rack != b.place_in_rack) return a.place_in_rack < b.place_in_rack;
    return a.amount != b.amount ? a.amount > b.amount : a.node->id < b.node->id;
  };
  std::vector<Bid> bids;
  for (std::size_t i = 0; i < names_.size(); ++i) bids.push_back({bid(i, hash), &nodes_[i]});

  // By bids alone, all replicas could share a rack, and be lost together.
  const auto has_rack = [](const Bid& each) { return !each.node->rack.empty(); };
  const auto racked_end = std::partition(bids.begin(), bids.end(), has_rack);
  std::sort(bids.begin(), racked_end, comes_first);
  std::map<std::string_view, std::size_t> seen;
  for (auto each = bids.begin(); each != racked_end; ++each)
    each->place_in_rack = seen[each->node->rack]++;

  const std::size_t count = std::min(replicas, bids.size());
  std::partial_sort(bids.begin(), bids.begin() + count, bids.end(), comes_first);
  std::vector<NodeId> list;
  for (std::size_t i = 0; i < count; ++i) list.push_back(bids[i].node->id);
  return list;
}

void RendezvousPartitioner::hash_names() {
  names_.clear();
  weights_.clear();
  equal_weights_ = true;
  for (const Node& node : nodes_) {
    names_.push_back(xxh64(node.name));
    equal_weights_ = equal_weights_ && node.weight == nodes_[0].weight;
    weights_.push_back(node.weight);
  }
  weights_ = scaled_weights(std::move(weights_));
}

double RendezvousPartitioner::bid(std::size_t index, std::uint64_t hash) const {
  const std::uint64_t bits = mix_64(names_[index] ^ hash) >> 12;
  // Strictly between 0 and 1, and exact: an odd number of 53 bits over 2^53.
  const double u = static_cast<double>(2 * bits + 1) * 0x1.0p-53;
  return weights_[index] / -portable_log(u);
}

}  // namespace distributed
