#pragma once
// The consistent hash ring: nodes and keys are hashed to points of one circle; a key belongs to the
// first node at or after its point, clockwise.
//
//   Ring ring{{.vnodes = 150}, {{.id = 1, .name = "node-1"}, {.id = 2, .name = "node-2"}}};
//   ring.owner("alice");                    // 1 or 2
//   ring.preference_list("alice", 3);       // the replicas: clockwise, on distinct racks
//   ring.join({.id = 3, .name = "node-3"}); // takes keys from the others, moves no other key
//
//            0 = 2^32
//          . A  .            keys between C and A, clockwise, belong to A;
//        .        .          if A leaves they go to B, nothing else moves
//       C         B
//        .  key  .           a node has many points (vnodes), so the keys that it gains
//          .   .             or gives up are spread over all other nodes
//
// When a node joins, leaves or changes its weight, only its own points are hashed, and merged into
// the sorted table. In schemes where a node's point count depends on all nodes (Ketama and Envoy),
// only the points that the other nodes gain or lose are hashed in addition. moved_ranges.hpp lists
// the ranges that change hands.
//
// Sources: D. Karger et al., "Consistent Hashing and Random Trees", STOC 1997; preference list:
// G. DeCandia et al., "Dynamo", SOSP 2007, 4.3.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <numeric>
#include <span>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "../text/error.hpp"
#include "nodes.hpp"
#include "point_schemes.hpp"
#include "point_table.hpp"

namespace distributed {

template <typename Scheme>
class HashRing {
 public:
  using Point = typename Scheme::Point;

  /// Throws std::invalid_argument if two nodes share an id or a name or a weight is not positive.
  /// This, join() and reweight() also throw it if the weights call for 2^31 points or more.
  explicit HashRing(Scheme scheme = {}, std::vector<Node> nodes = {}) : scheme_(std::move(scheme)) {
    counts_ = adopt(Nodes{std::move(nodes)});
    build();
  }

  /// Throws std::invalid_argument if the id or the name is taken or the weight is not positive.
  void join(Node node) { add(std::move(node), 0); }

  /// Adds a node at the given points instead of hashed ones. The node's weight then has no effect
  /// on its own points. Throws as join(Node) does.
  void join(Node node, std::span<const Point> points) {
    std::vector<Vnode<Point>> vnodes;
    for (const Point point : points) vnodes.push_back({point, node.id});
    add(std::move(node), points.empty() ? given_none : given);
    table_.insert(std::move(vnodes));
  }

  /// Throws std::out_of_range if there is no such node.
  void leave(NodeId id) {
    const std::size_t place = nodes_.index(id);
    nodes_.remove(id);
    counts_.erase(counts_.begin() + static_cast<long>(place));
    table_.erase_owner(id);
    settle(scheme_.counts(nodes_));
  }

  /// Throws std::out_of_range if there is no such node, std::invalid_argument if the weight is not
  /// positive or the node joined with points of its own.
  void reweight(NodeId id, double weight) {
    if (counts_[nodes_.index(id)] >= given_none) {
      throw_invalid_argument("reweight: the points of this node were given, not hashed");
    }
    Nodes next = nodes_;
    next.set_weight(id, weight);
    settle(adopt(std::move(next)));
  }

  /// The node that a key belongs to. Throws std::out_of_range if the ring has no points.
  NodeId owner(std::string_view key) const { return owner_of_hash(scheme_.of_key(key)); }

  /// The node that a hashed key belongs to. Throws std::out_of_range if the ring has no points.
  NodeId owner_of_hash(Point hash) const {
    require_points();
    return table_.owners()[table_.successor(hash)];
  }

  /// owners[i] = owner(keys[i]); faster than one by one. Throws std::out_of_range if the ring has
  /// no points, std::invalid_argument if the spans differ in length.
  void owners(std::span<const std::string_view> keys, std::span<NodeId> owners) const {
    require_points();
    if (keys.size() != owners.size()) {
      throw_invalid_argument("owners: there must be room for one owner for each key");
    }
    constexpr std::size_t batch = 64;
    Point hashes[batch];
    for (std::size_t i = 0; i < keys.size(); i += batch) {
      const std::size_t count = (std::min)(batch, keys.size() - i);
      scheme_.of_keys(keys.subspan(i, count), std::span(hashes, count));
      for (std::size_t j = 0; j < count; ++j) {
        owners[i + j] = table_.owners()[table_.successor(hashes[j])];
      }
    }
  }

  /// The first `replicas` distinct nodes clockwise from a key, its owner first. If fewer nodes have
  /// a point on the ring, it lists all that do. A node can be too light to earn a point, as the
  /// last is in a Ketama ring with weights of 1024, 1024 and 5.
  ///
  /// A node is skipped if its rack is already in the list. If that leaves the list short, each further
  /// lap of the ring adds one more node from each rack. A node without a rack is alone in its own.
  /// A CassandraRing instead follows NetworkTopologyStrategy in one datacenter: in a single lap, it
  /// takes a node from each rack, and fills the remaining places with the first nodes that it meets.
  std::vector<NodeId> preference_list(std::string_view key, std::size_t replicas) const {
    return preference_list_of_hash(scheme_.of_key(key), replicas);
  }

  /// The same for a hashed key.
  std::vector<NodeId> preference_list_of_hash(Point hash, std::size_t replicas) const {
    std::vector<NodeId> list;
    if (table_.empty()) return list;
    if constexpr (std::is_same_v<Scheme, CassandraTokens>)
      return cassandra_replicas(hash, replicas);
    for (std::size_t lap = 0; lap < lap_sizes_.size() && list.size() < replicas; ++lap) {
      const std::size_t full = (std::min)(replicas, list.size() + lap_sizes_[lap]);
      std::size_t place = table_.successor(hash);
      for (std::size_t seen = 0; seen < table_.size() && list.size() < full; ++seen) {
        const NodeId owner = table_.owner(place);
        const bool is_listed = std::find(list.begin(), list.end(), owner) != list.end();
        if (!is_listed && rack_mates(owner, list) == lap) list.push_back(owner);
        place = place + 1 == table_.size() ? 0 : place + 1;
      }
    }
    return list;
  }

  /// The first point at or after `hash`, clockwise, and its owner. Throws std::out_of_range if the
  /// ring has no points.
  Vnode<Point> next(Point hash) const {
    require_points();
    const std::size_t place = table_.successor(hash);
    return {table_.points()[place], table_.owner(place)};
  }

  /// The index in table() of the node's first point at or after `hash`, clockwise. Throws
  /// std::out_of_range if the node has no point.
  std::size_t next_of(NodeId id, Point hash) const {
    const std::size_t first = table_.successor(hash);
    for (std::size_t seen = 0; seen < table_.size(); ++seen) {
      const std::size_t place = (first + seen) % table_.size();
      if (table_.owner(place) == id) return place;
    }
    throw_out_of_range("the ring has no point of node ", id);
  }

  /// The points (tokens) of a node, ascending. Throws std::out_of_range if there is no such node.
  std::vector<Point> points_of(NodeId id) const {
    nodes_.index(id);
    std::vector<Point> points;
    for (std::size_t i = 0; i < table_.size(); ++i) {
      if (table_.owner(i) == id) points.push_back(table_.points()[i]);
    }
    return points;
  }

  const Nodes& nodes() const { return nodes_; }
  const Scheme& scheme() const { return scheme_; }

  /// All points, in ascending order, with their owners.
  const PointTable<Point>& table() const { return table_; }

  /// Where a point lies on the circle, in degrees from 0 to below 360, clockwise from the top.
  static double degrees(Point point) {
    constexpr double circle = static_cast<double>((std::numeric_limits<Point>::max)()) + 1.0;
    // The upper 32 bits are enough for drawing, and keep the result from rounding up to 360.
    constexpr int unseen = std::numeric_limits<Point>::digits - 32;
    return static_cast<double>(point >> unseen << unseen) / circle * 360.0;
  }

 private:
  static constexpr std::uint32_t given = (std::numeric_limits<std::uint32_t>::max)();
  static constexpr std::uint32_t given_none = given - 1;

  // Returns the new nodes' point counts. Whatever rejects them does so before anything changes.
  std::vector<std::uint32_t> adopt(Nodes nodes) {
    std::vector<std::uint32_t> wanted = scheme_.counts(nodes);
    if (std::accumulate(wanted.begin(), wanted.end(), std::uint64_t{0}) >= std::uint64_t{1} << 31)
      throw_invalid_argument("a ring must have fewer than 2^31 points, so lower the weights");
    nodes_ = std::move(nodes);
    return wanted;
  }

  void add(Node node, std::uint32_t count) {
    const NodeId id = node.id;
    Nodes next = nodes_;
    next.add(std::move(node));
    const std::vector<std::uint32_t> wanted = adopt(std::move(next));
    counts_.insert(counts_.begin() + static_cast<long>(nodes_.index(id)), count);
    settle(wanted);
  }

  void require_points() const {
    if (table_.empty()) throw_out_of_range("the ring has no points: no node has joined");
  }

  // Source: Cassandra, NetworkTopologyStrategy.java. Any other order would look for a key's
  // replicas on nodes that don't have them.
  std::vector<NodeId> cassandra_replicas(Point hash, std::size_t replicas) const {
    const std::size_t owners =
        std::accumulate(lap_sizes_.begin(), lap_sizes_.end(), std::size_t{0});
    const std::size_t wanted = (std::min)(replicas, owners);
    std::size_t repeats_left = wanted - (std::min)(wanted, lap_sizes_[0]);
    std::vector<NodeId> list;
    std::size_t place = table_.successor(hash);
    for (std::size_t seen = 0; seen < table_.size() && list.size() < wanted; ++seen) {
      const NodeId owner = table_.owner(place);
      place = place + 1 == table_.size() ? 0 : place + 1;
      if (std::find(list.begin(), list.end(), owner) != list.end()) continue;
      if (rack_mates(owner, list) > 0) {
        if (repeats_left == 0) continue;  // the other places are for racks that are still to come
        --repeats_left;
      }
      list.push_back(owner);
    }
    return list;
  }

  std::size_t rack_mates(NodeId id, const std::vector<NodeId>& list) const {
    if (!has_racks_) return 0;
    const std::string_view rack = nodes_.at(id).rack;
    if (rack.empty()) return 0;
    const auto is_mate = [&](NodeId other) { return nodes_.at(other).rack == rack; };
    return static_cast<std::size_t>(std::count_if(list.begin(), list.end(), is_mate));
  }

  void count_racks() {
    std::map<std::string_view, std::size_t> sizes;
    lap_sizes_.clear();
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      if (counts_[i] == 0 || counts_[i] == given_none) continue;
      const std::string_view rack = nodes_[i].rack;
      const std::size_t lap = rack.empty() ? 0 : sizes[rack]++;
      if (lap == lap_sizes_.size()) lap_sizes_.push_back(0);
      ++lap_sizes_[lap];
    }
    has_racks_ = !sizes.empty();
  }

  // Hashes all points of all nodes.
  void build() {
    std::vector<Point> points;
    points.reserve(std::accumulate(counts_.begin(), counts_.end(), std::size_t{0}));
    std::vector<typename PointTable<Point>::Run> runs;
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      scheme_.append(nodes_[i], 0, counts_[i], points);
      runs.push_back({nodes_[i].id, counts_[i]});
    }
    table_.assign(points, runs);
    count_racks();
  }

  // Gives every node the number of points that the scheme wants it to have.
  void settle(const std::vector<std::uint32_t>& wanted) {
    std::vector<Vnode<Point>> gained, lost;
    std::vector<Point> points;
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      if (counts_[i] >= given_none || counts_[i] == wanted[i]) continue;
      points.clear();
      scheme_.append(nodes_[i], (std::min)(counts_[i], wanted[i]),
                     (std::max)(counts_[i], wanted[i]), points);
      auto& changed = counts_[i] < wanted[i] ? gained : lost;
      for (const Point point : points) changed.push_back({point, nodes_[i].id});
      counts_[i] = wanted[i];
    }
    table_.insert(std::move(gained));
    table_.erase(std::move(lost));
    count_racks();
  }

  Scheme scheme_;
  Nodes nodes_;
  std::vector<std::uint32_t> counts_;  // each node's point count, or one of the two `given` marks
  PointTable<Point> table_;
  std::vector<std::size_t> lap_sizes_;  // how many racks have at least 1, 2, ... nodes with points
  bool has_racks_ = false;
};

using Ring = HashRing<PlainPoints>;
using KetamaRing = HashRing<KetamaPoints>;
using EnvoyRing = HashRing<EnvoyPoints>;
using CassandraRing = HashRing<CassandraTokens>;

}  // namespace distributed
