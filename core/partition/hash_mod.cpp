#include "partition/hash_mod.hpp"

#include <numeric>
#include <utility>

#include "hash/xxh64.hpp"
#include "partition/whole_weight.hpp"
#include "text/error.hpp"

namespace distributed {

HashModPartitioner::HashModPartitioner(std::vector<Node> nodes) : nodes_(std::move(nodes)) {
  number_places();
}

void HashModPartitioner::join(Node node) {
  whole_weight(node.weight);
  nodes_.add(std::move(node));
  number_places();
}

void HashModPartitioner::leave(NodeId id) {
  nodes_.remove(id);
  number_places();
}

void HashModPartitioner::reweight(NodeId id, double weight) {
  whole_weight(weight);
  nodes_.set_weight(id, weight);
  number_places();
}

NodeId HashModPartitioner::owner(std::string_view key) const {
  return owner_of_hash(xxh64(key));
}

NodeId HashModPartitioner::owner_of_hash(std::uint64_t hash) const {
  if (places_.empty()) throw_out_of_range("hash mod N: no node has joined");
  return places_[hash % places_.size()];
}

void HashModPartitioner::number_places() {
  places_.clear();
  for (const Node& node : nodes_) places_.insert(places_.end(), whole_weight(node.weight), node.id);
}

double hash_mod_moves(const Nodes& before, const Nodes& after) {
  if (before.empty() || after.empty()) {
    throw_invalid_argument("hash mod N: there must be nodes before and after");
  }
  // By the Chinese remainder theorem, a hash can have two slots only if they agree modulo the
  // greatest common divisor, and all such pairs are equally likely.
  const std::size_t common = std::gcd(before.size(), after.size());
  std::size_t moved = 0;
  for (std::size_t from = 0; from < before.size(); ++from) {
    for (std::size_t to = from % common; to < after.size(); to += common) {
      moved += before[from].id != after[to].id;
    }
  }
  return static_cast<double>(moved) / static_cast<double>(std::lcm(before.size(), after.size()));
}

}  // namespace distributed
