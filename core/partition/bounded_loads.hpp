#pragma once
// Consistent hashing with bounded loads: a ring on which no node gets more than c times its fair
// share of the keys, rounded up. If a key's node is full, the key goes to the next node clockwise
// that has room.
//
//   BoundedLoads<> cluster{Ring{{}, nodes}, 1.25};
//   cluster.add({"alice", "bob"});
//   cluster.owner("alice");
//   cluster.load(1);                          // node 1's key count, at most cluster.capacity(1)
//
//   capacity = ceil(c * keys / nodes)         key --> [full] --> [full] --> [room: here]
//
// A key's owner depends on the sets of keys and nodes, not on the order in which they were added,
// because keys are always placed in lexicographic order. Every change reassigns all keys, in time
// proportional to their number.
//
// Source: V. Mirrokni, M. Thorup and M. Zadimoghaddam, "Consistent Hashing with Bounded Loads",
// arXiv:1608.01350; HAProxy has it as hash-balance-factor, which is off by default; its manual
// suggests c = 1.25 to 2.

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "../order/stable_sort.hpp"
#include "../text/error.hpp"
#include "relative_weights.hpp"
#include "ring.hpp"

namespace distributed {

// These aren't inline, because a caller's -ffast-math would skip the check and change the rounding.
namespace bounded_loads_detail {
void check_load_factor(double factor);
std::vector<std::size_t> bounded_capacities(const Nodes& nodes,
                                            const std::vector<std::size_t>& points,
                                            std::size_t keys, double factor);
}  // namespace bounded_loads_detail

template <typename RingType = Ring>
class BoundedLoads {
 public:
  /// Throws std::invalid_argument unless factor (c) is at least 1 and finite.
  explicit BoundedLoads(RingType ring = RingType{}, double factor = 1.25)
      : ring_(std::move(ring)), factor_(factor) {
    bounded_loads_detail::check_load_factor(factor);
    place();
  }

  /// join(), leave() and reweight() throw the same exceptions as in HashRing.
  void join(Node node) {
    ring_.join(std::move(node));
    place();
  }
  void leave(NodeId id) {
    ring_.leave(id);
    place();
  }
  void reweight(NodeId id, double weight) {
    ring_.reweight(id, weight);
    place();
  }

  /// Adds keys to the ring, ignoring duplicates. One call with all keys is cheaper than one call
  /// per key.
  void add(const std::vector<std::string>& keys) {
    std::vector<Key> all = std::move(keys_);
    for (const std::string& key : keys) all.push_back({key, ring_.scheme().of_key(key), 0});
    keys_.clear();
    keys_.reserve(all.size());
    for (const std::size_t i : sorted_places(
             all.size(), [&](std::size_t a, std::size_t b) { return all[a].text < all[b].text; })) {
      if (keys_.empty() || keys_.back().text != all[i].text) keys_.push_back(std::move(all[i]));
    }
    place();
  }

  /// Removes keys from the ring, ignoring any that are not there.
  void remove(const std::vector<std::string>& keys) {
    for (const std::string& key : keys) {
      const std::size_t found = find(key);
      if (found < keys_.size()) keys_.erase(keys_.begin() + static_cast<std::ptrdiff_t>(found));
    }
    place();
  }

  /// The node that holds `key`. For a key that was never added, returns the first node clockwise
  /// that has room, or the key's owner on the plain ring if all nodes are full.
  /// Throws std::out_of_range if the ring has no points.
  NodeId owner(std::string_view key) const {
    const std::size_t found = find(key);
    const NodeId first = ring_.owner(key);
    if (found < keys_.size()) return keys_[found].owner;
    const std::size_t node = first_with_room(ring_.scheme().of_key(key));
    return node < nodes().size() ? nodes()[node].id : first;
  }

  /// How many keys a node has. Throws std::out_of_range if there is no such node.
  std::size_t load(NodeId id) const { return loads_[nodes().index(id)]; }

  /// How many keys a node may have: ceil(c * keys * weight / total weight). Nodes without points
  /// get 0 and don't count toward the total. Throws std::out_of_range if there is no such node.
  std::size_t capacity(NodeId id) const { return capacities_[nodes().index(id)]; }

  const Nodes& nodes() const { return ring_.nodes(); }
  const RingType& ring() const { return ring_; }
  std::size_t keys() const { return keys_.size(); }

 private:
  using Point = typename RingType::Point;
  struct Key {
    std::string text;
    Point point = 0;
    NodeId owner = 0;
  };

  // The key's index in keys_, or keys_.size() if it is absent.
  std::size_t find(std::string_view key) const {
    const auto found = std::partition_point(keys_.begin(), keys_.end(),
                                            [key](const Key& each) { return each.text < key; });
    if (found == keys_.end() || found->text != key) return keys_.size();
    return static_cast<std::size_t>(found - keys_.begin());
  }

  // An index into nodes(), or nodes().size() if no node has room.
  std::size_t first_with_room(Point point) const {
    const auto& table = ring_.table();
    std::size_t place = table.successor(point);
    for (std::size_t seen = 0; seen < table.size(); ++seen) {
      const std::size_t node = nodes().index(table.owner(place));
      if (loads_[node] < capacities_[node]) return node;
      place = place + 1 == table.size() ? 0 : place + 1;
    }
    return nodes().size();
  }

  void place() {
    loads_.assign(nodes().size(), 0);
    capacities_.assign(nodes().size(), 0);
    if (ring_.table().empty()) return;
    std::vector<std::size_t> points(nodes().size());
    for (const NodeId owner : ring_.table().owners()) ++points[nodes().index(owner)];
    capacities_ = bounded_loads_detail::bounded_capacities(nodes(), points, keys_.size(), factor_);
    for (Key& key : keys_) {
      // There is always room: the capacities add up to at least the number of keys.
      const std::size_t node = first_with_room(key.point);
      key.owner = nodes()[node].id;
      ++loads_[node];
    }
  }

  RingType ring_;
  double factor_;
  std::vector<Key> keys_;                        // sorted by text
  std::vector<std::size_t> loads_, capacities_;  // in the order of nodes
};

}  // namespace distributed
