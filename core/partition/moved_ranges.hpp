#pragma once
// The ranges of hashes that change hands between two rings, as when a node joins or leaves. These
// are what an application has to copy.
//
//   const Ring before = ring;
//   ring.join({.id = 9, .name = "node-9"});
//   for (const auto& move : moved_ranges(before, ring)) {
//     copy(move.range.first, move.range.last, move.from, move.to);
//   }
//   replica_changes(before, ring, 3);          // the same for preference lists of three
//
// A key is in a range if `range.contains(ring.scheme().of_key(key))`. The ranges are in ascending
// order, and neighbors with the same change are merged. None wraps around, so an arc across the top of
// the ring is two ranges. Both rings must hash keys alike and use the same node ids.

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <limits>
#include <utility>
#include <vector>

#include "ring.hpp"

namespace distributed {

/// The hashes from `first` to `last`, including both.
template <typename Point>
struct HashRange {
  Point first = 0;
  Point last = 0;

  bool contains(Point hash) const { return first <= hash && hash <= last; }

  friend bool operator==(const HashRange&, const HashRange&) = default;
};

/// A range whose holders change.
template <typename Point, typename Holders>
struct RangeChange {
  HashRange<Point> range;
  Holders from{};
  Holders to{};

  friend bool operator==(const RangeChange&, const RangeChange&) = default;
};

/// The ranges in which `holders(ring, hash)` differs between two rings. It may depend only on the
/// first point at or after `hash`.
template <typename Scheme, typename HoldersOf>
auto changed_ranges(const HashRing<Scheme>& before, const HashRing<Scheme>& after,
                    HoldersOf holders) {
  using Point = typename Scheme::Point;
  const auto old_points = before.table().points();
  const auto new_points = after.table().points();
  std::vector<Point> ends;
  std::merge(old_points.begin(), old_points.end(), new_points.begin(), new_points.end(),
             std::back_inserter(ends));
  ends.push_back((std::numeric_limits<Point>::max)());
  ends.erase(std::unique(ends.begin(), ends.end()), ends.end());

  std::vector<RangeChange<Point, decltype(holders(before, Point{}))>> changes;
  Point next = 0;
  for (const Point last : ends) {
    const Point first = std::exchange(next, last + 1);
    auto from = holders(before, last);
    auto to = holders(after, last);
    if (from == to) continue;
    const bool continues = !changes.empty() && changes.back().range.last + 1 == first &&
                           changes.back().from == from && changes.back().to == to;
    if (continues) {
      changes.back().range.last = last;
    } else {
      changes.push_back({{first, last}, std::move(from), std::move(to)});
    }
  }
  return changes;
}

/// The ranges whose owner changes. Throws std::out_of_range if either ring has no points.
template <typename Scheme>
std::vector<RangeChange<typename Scheme::Point, NodeId>> moved_ranges(
    const HashRing<Scheme>& before, const HashRing<Scheme>& after) {
  return changed_ranges(before, after,
                        [](const auto& ring, auto hash) { return ring.owner_of_hash(hash); });
}

/// The ranges whose set of replicas changes, with both sets in the order of ids. A node that is only
/// in `to` copies the range from any node in `from`, and a node that is only in `from` then deletes it.
template <typename Scheme>
std::vector<RangeChange<typename Scheme::Point, std::vector<NodeId>>> replica_changes(
    const HashRing<Scheme>& before, const HashRing<Scheme>& after, std::size_t replicas) {
  return changed_ranges(before, after, [replicas](const auto& ring, auto hash) {
    std::vector<NodeId> nodes = ring.preference_list_of_hash(hash, replicas);
    std::sort(nodes.begin(), nodes.end());
    return nodes;
  });
}

}  // namespace distributed
