#pragma once
// The states that the search has explored, each with the unanswered operations that it had used.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "../../history/search.hpp"

namespace distributed::history {

class Explored {
 public:
  Explored() { entries_.reserve(table_.size() / 2); }

  /// False if the state was explored with a subset of the bits in `used`, which leaves at least as
  /// many ways to go on. Adds its work to `effort`.
  bool insert(Fingerprint state, std::uint64_t used, std::uint64_t& effort) {
    if (2 * entries_.size() >= table_.size()) grow();
    effort += 8;  // a likely cache miss
    std::uint32_t& last = slot_of(state);
    for (std::uint32_t number = last; number != 0; number = entries_[number - 1].previous) {
      ++effort;
      if ((entries_[number - 1].used & ~used) == 0) return false;
    }
    entries_.push_back({state, used, last});
    last = static_cast<std::uint32_t>(entries_.size());
    return true;
  }

 private:
  struct Entry {
    Fingerprint state;
    std::uint64_t used;
    std::uint32_t previous;  // the number of the entry before it with the same state, or 0
  };

  std::uint32_t& slot_of(Fingerprint state) {
    for (auto place = static_cast<std::size_t>(state.low);; ++place) {
      std::uint32_t& slot = table_[place & (table_.size() - 1)];
      if (slot == 0 || entries_[slot - 1].state == state) return slot;
    }
  }

  void grow() {
    table_.assign(4 * table_.size(), 0);
    std::uint32_t number = 0;
    for (const Entry& entry : entries_) slot_of(entry.state) = ++number;
  }

  // Open addressing. A slot has the number of a state's last entry, counted from 1, or 0.
  std::vector<std::uint32_t> table_ = std::vector<std::uint32_t>(64);
  std::vector<Entry> entries_;
};

}  // namespace distributed::history
