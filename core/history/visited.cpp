#include "history/visited.hpp"

#include <algorithm>

#include "hash/mix.hpp"
#include "text/error.hpp"

namespace distributed::history {

bool Visited::insert(std::span<const std::size_t> words) {
  const std::uint32_t known = count_;
  return number_of(words) == known;
}

std::size_t Visited::number(std::initializer_list<std::size_t> words) {
  return number_of({words.begin(), words.size()});
}

std::size_t Visited::number_of(std::span<const std::size_t> words) {
  // A state of another length would shift all that are stored after it.
  if (words.size() != width_) throw_invalid_argument("visited: a state has ", width_, " words");
  if (2 * std::size_t{count_} >= table_.size()) {
    table_.assign(4 * table_.size(), 0);
    for (std::uint32_t number = 0; number < count_; ++number) slot_of(at(number)) = number + 1;
  }
  std::uint32_t& slot = slot_of(words);
  if (slot == 0) {
    slot = ++count_;
    words_.insert(words_.end(), words.begin(), words.end());
  }
  return slot - 1;
}

std::uint32_t& Visited::slot_of(std::span<const std::size_t> words) {
  std::uint64_t hash = 0;
  for (const std::size_t word : words) hash = (hash ^ word) * 0x9e3779b97f4a7c15 + 1;
  for (auto place = static_cast<std::size_t>(mix_64(hash));; ++place) {
    std::uint32_t& slot = table_[place & (table_.size() - 1)];
    // For a few words, this is quicker than std::equal(), which calls memcmp().
    const auto is_same = [&] {
      return std::mismatch(words.begin(), words.end(), at(slot - 1).begin()).first == words.end();
    };
    if (slot == 0 || is_same()) return slot;
  }
}

}  // namespace distributed::history
