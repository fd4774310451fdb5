#pragma once
// An ordered set of the numbers below a bound. It is a tree of bitsets, in which a bit says whether
// a word of the level below has any bit set.

#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace distributed::history {

class IndexSet {
 public:
  static constexpr std::size_t none = SIZE_MAX;

  explicit IndexSet(std::size_t bound) {
    do {
      bound = bound / bits + 1;
      starts_[levels_ + 1] = starts_[levels_] + bound;
      ++levels_;
    } while (bound > 1);
    words_.resize(starts_[levels_]);
  }

  void insert(std::size_t index) {
    for (std::size_t level = 0; level < levels_; ++level, index /= bits) {
      words_[starts_[level] + index / bits] |= std::uint64_t{1} << (index % bits);
    }
  }

  void erase(std::size_t index) {
    for (std::size_t level = 0; level < levels_; ++level, index /= bits) {
      std::uint64_t& word = words_[starts_[level] + index / bits];
      word &= ~(std::uint64_t{1} << (index % bits));
      if (word != 0) return;
    }
  }

  /// The least member that is at least `index`, or `none`. `index` may be at most the bound.
  std::size_t next(std::size_t index) const {
    for (std::size_t level = 0; level < levels_; ++level, index = index / bits + 1) {
      const std::uint64_t rest = words_[starts_[level] + index / bits] >> (index % bits);
      if (rest == 0) continue;
      index += lowest(rest);
      while (level-- > 0) index = index * bits + lowest(words_[starts_[level] + index]);
      return index;
    }
    return none;
  }

 private:
  static constexpr std::size_t bits = 64;

  static std::size_t lowest(std::uint64_t word) {
    return static_cast<std::size_t>(std::countr_zero(word));
  }

  std::vector<std::uint64_t> words_;
  std::array<std::size_t, 12> starts_{};  // of each level in words_
  std::size_t levels_ = 0;
};

}  // namespace distributed::history
