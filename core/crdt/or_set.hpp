#pragma once
// An observed-remove set (OR-Set), which replicas update without coordination. A remove cancels
// only the adds that it has seen, so an add wins over a concurrent remove.
//
//   OrSet<std::string> cart;
//   cart.add("book", replica);
//   cart.remove("book");
//   cart.merge(received);
//   cart.contains("book");             // true if `received` has an add that the remove didn't see
//
// Each add is tagged with a dot: the replica's id and a sequence number that it never reuses. An
// element is in the set as long as it has at least one dot. In a merge, a dot that only one side
// has is either new to the other side or was removed there. A version vector of all the dots ever
// seen tells these cases apart, so no tombstones are needed.
//
//                                   replica A                   replica B
//   A adds, B merges                {book: a1}  seen a1         {book: a1}  seen a1
//   A removes while B adds again    {}          seen a1         {book: b1}  seen a1 b1
//   both merge                      {book: b1}  seen a1 b1      {book: b1}  seen a1 b1
//
// Source: A. Bieniusa et al., "An Optimized Conflict-free Replicated Set", INRIA RR-8083, 2012; the
// set with tombstones is specification 15 of M. Shapiro et al., INRIA RR-7506, 2011.

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "version_vector.hpp"

namespace distributed {

/// T must be ordered by operator<.
template <typename T>
class OrSet {
 public:
  /// Adds the element on behalf of the replica.
  void add(const T& element, ReplicaId replica) {
    // Copying the element can throw, so it comes first. The new dot replaces all that it had.
    std::set<Dot>& dots = elements_[element];
    dots = {Dot{replica, seen_.increment(replica)}};
  }

  /// Removes the element by canceling the adds seen so far. Returns whether it was present.
  bool remove(const T& element) { return elements_.erase(element) > 0; }

  bool contains(const T& element) const { return elements_.count(element) > 0; }

  std::size_t size() const { return elements_.size(); }

  /// All elements in ascending order.
  std::vector<T> elements() const {
    std::vector<T> all;
    for (const auto& [element, dots] : elements_) all.push_back(element);
    return all;
  }

  /// Merges in the other set's adds and removes.
  void merge(const OrSet& other) {
    std::map<T, std::set<Dot>> merged;
    keep_living(*this, other, merged);
    keep_living(other, *this, merged);
    elements_ = std::move(merged);
    seen_.merge(other.seen_);
  }

  friend bool operator==(const OrSet&, const OrSet&) = default;

 private:
  using Dot = std::pair<ReplicaId, std::uint64_t>;

  // Adds to `merged` each dot of `from` that `other` hasn't removed, meaning that `other` either
  // still has the dot or has never seen it.
  static void keep_living(const OrSet& from, const OrSet& other,
                          std::map<T, std::set<Dot>>& merged) {
    for (const auto& [element, dots] : from.elements_) {
      const auto there = other.elements_.find(element);
      for (const Dot& dot : dots) {
        const bool has = there != other.elements_.end() && there->second.count(dot) > 0;
        const bool seen = other.seen_.at(dot.first) >= dot.second;
        if (has || !seen) merged[element].insert(dot);
      }
    }
  }

  std::map<T, std::set<Dot>> elements_;  // every element has at least one dot
  VersionVector seen_;
};

}  // namespace distributed
