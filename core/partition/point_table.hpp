#pragma once
// The sorted points of a ring, with an index that finds a point's successor in two memory accesses.
//
// Points are hashes, so they are evenly distributed, and the top bits of a hash predict almost
// exactly where its successor is in the sorted array. For each value of the top bits (a bucket),
// the index stores where that bucket's points begin. A bucket holds two to four points on average.
//
//   hash  0110 1011...        index_    ...  17  20  22  ...
//         ^^^^ bucket 6                       |
//                             points_   ... [17] [18] [19] ...    finds the first point >= hash
//                             owners_   ...   3    1    8
//
// Each point takes sizeof(Point) bytes, plus four for its owner and one to two for the index.
// Lookups among unevenly distributed points (assigned by hand) are slower but still correct,
// because a crowded bucket falls back to binary search.

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "nodes.hpp"

namespace distributed {

/// A point of a node on the ring: one of its virtual nodes.
template <typename Point>
struct Vnode {
  Point point = 0;
  NodeId owner = 0;

  friend bool operator==(const Vnode&, const Vnode&) = default;
};

/// Point is std::uint32_t or std::uint64_t. Equal points are kept, in the order of their owners'
/// ids.
template <typename Point>
class PointTable {
 public:
  PointTable() { reserve_index(); }

  /// Consecutive points of the same owner.
  struct Run {
    NodeId owner = 0;
    std::uint32_t points = 0;
  };

  /// Replaces the contents with `points`, in any order. `runs` gives their owners. Takes linear
  /// time for evenly distributed points. Throws std::invalid_argument unless the runs cover
  /// `points` exactly.
  void assign(std::span<const Point> points, std::span<const Run> runs);

  /// Adds points, given in any order.
  void insert(std::vector<Vnode<Point>> vnodes);

  /// Removes the given points. Throws std::out_of_range unless all of them are there.
  void erase(std::vector<Vnode<Point>> vnodes);

  /// Removes all points of a node.
  void erase_owner(NodeId owner);

  /// The index of the first point at or after `hash`, wrapping around at the end. If the table
  /// is empty, that is 0, which owner() rejects.
  std::size_t successor(Point hash) const {
    const std::size_t place = first_not_below(hash);
    return place == size_ ? 0 : place;
  }

  /// Throws std::out_of_range unless place < size().
  NodeId owner(std::size_t place) const { return owners_.at(place); }
  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }

  /// All points in ascending order, and their owners in the same order.
  std::span<const Point> points() const { return {points_.data(), size_}; }
  std::span<const NodeId> owners() const { return owners_; }

  /// Memory in use for points, owners and index, in bytes.
  std::size_t bytes() const {
    return points_.capacity() * sizeof(Point) + owners_.capacity() * sizeof(NodeId) +
           index_.capacity() * sizeof(std::uint32_t);
  }

 private:
  // How many points a lookup compares at once, without branching. points_ is padded with this many
  // sentinels, so the comparison never reads out of bounds.
  static constexpr std::size_t run = 8;

  std::size_t first_not_below(Point hash) const {
    const std::size_t bucket = bucket_of(hash);
    const std::size_t begin = index_[bucket];
    std::size_t below = 0;
    for (std::size_t i = 0; i < run; ++i) below += points_[begin + i] < hash;
    if (below == run) return first_not_below_in_crowd(begin + run, index_[bucket + 1], hash);
    return begin + below;
  }

  std::size_t bucket_of(Point point) const { return static_cast<std::size_t>(point >> shift_); }
  std::size_t first_not_below_in_crowd(std::size_t begin, std::size_t end, Point hash) const;
  std::size_t place_of(const Vnode<Point>& vnode) const;
  void sort(std::size_t begin, std::size_t end);
  void sink(std::size_t place);
  void reserve_index();
  void replace(std::vector<Point> points, std::vector<NodeId> owners);

  std::size_t size_ = 0;
  int shift_ = 0;              // point >> shift_ is the point's bucket
  std::vector<Point> points_;  // sorted, then padded with `run` copies of Point's maximum value
  std::vector<NodeId> owners_;
  std::vector<std::uint32_t> index_;  // each bucket's start in points_, then size_
};

extern template class PointTable<std::uint32_t>;
extern template class PointTable<std::uint64_t>;

}  // namespace distributed
