#pragma once
// A partial order of elements numbered from 0. put() adds a pair and keeps the order transitive.
//
//   Precedence order(3);
//   order.put(0, 1);
//   order.put(1, 2);
//   order.before(0, 2);         // true
//   order.put(2, 0);
//   order.contradictory();      // true: 0 must come before itself
//
// Each function throws std::out_of_range for an element that isn't below the size.

#include <cstddef>
#include <cstdint>
#include <vector>

namespace distributed::history {

class Precedence {
 public:
  explicit Precedence(std::size_t size)
      : size_(size), width_(size / 64 + 1), past_(size * width_) {}

  bool before(std::size_t a, std::size_t b) const { return has(checked(a), checked(b)); }
  bool contradictory() const { return contradictory_; }

  /// The highest element in the bitset `some` that is before `a` but not before `b`, or `size` (the
  /// number of elements) if there is none. Pass `size` as `b` to drop the condition on `b`.
  std::size_t between(const std::vector<std::uint64_t>& some, std::size_t b, std::size_t a) const;

  /// Records that `a` comes before `b`. Takes time quadratic in the size, unless the pair is
  /// already known.
  void put(std::size_t a, std::size_t b);

  /// Removes `a` from the order. If x was before `a` and `a` was before y, x stays before y.
  void forget(std::size_t a);

 private:
  std::size_t checked(std::size_t element) const;
  bool has(std::size_t a, std::size_t b) const {
    return (past_[b * width_ + a / 64] >> a % 64 & 1) != 0;
  }

  std::size_t size_;
  std::size_t width_;                // words per row
  std::vector<std::uint64_t> past_;  // one bitset of predecessors per element
  bool contradictory_ = false;
};

}  // namespace distributed::history
