#pragma once
// The states that a search has visited, each `width` words long.
//
//   Visited visited(3);
//   visited.insert(words);      // false: this state had already been visited

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <span>
#include <vector>

namespace distributed::history {

class Visited {
 public:
  explicit Visited(std::size_t width) : width_(width), table_(64) { words_.reserve(32); }

  /// Like number(), throws std::invalid_argument unless there are `width` words.
  bool insert(std::span<const std::size_t> words);

  /// Returns the state's number, from 0 in order of first visit. Inserts the state if it is new.
  std::size_t number(std::initializer_list<std::size_t> words);

 private:
  std::size_t number_of(std::span<const std::size_t> words);
  std::uint32_t& slot_of(std::span<const std::size_t> words);
  std::span<const std::size_t> at(std::uint32_t number) const {
    return {words_.data() + std::size_t{number} * width_, width_};
  }

  std::size_t width_;
  std::vector<std::size_t> words_;    // all states, concatenated
  std::vector<std::uint32_t> table_;  // open addressing: state number + 1, or 0 if empty
  std::uint32_t count_ = 0;
};

}  // namespace distributed::history
