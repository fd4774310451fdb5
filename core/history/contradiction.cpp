#include "history/contradiction.hpp"

#include <algorithm>

#include "text/error.hpp"

namespace distributed::history {
namespace {

// Returns `places` without the `count` entries that start at index `at`, and without any read whose
// write was among them.
std::vector<std::size_t> without(const History& history, const std::vector<std::size_t>& places,
                                 std::size_t at, std::size_t count) {
  History some = part_of(history, places);
  const std::vector<std::size_t> before = sources_of(some);
  const std::size_t none = some.size(), end = std::min(at + count, none);
  for (std::size_t i = at; i < end; ++i) some[i].kind = Operation::read;  // hides a write
  const std::vector<std::size_t> after = sources_of(some);
  std::vector<std::size_t> left;
  for (std::size_t i = 0; i < places.size(); ++i) {
    if ((i < at || i >= end) && (after[i] < none || before[i] == none)) left.push_back(places[i]);
  }
  return left;
}

}  // namespace

std::vector<std::size_t> contradiction(const History& history, Level holds) {
  if (!holds) throw_invalid_argument("history: a contradiction needs a level");
  if (holds(history)) return {};
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < history.size(); ++i) places.push_back(i);
  // Remove large blocks first, since few operations in a long history are part of the violation.
  for (std::size_t count = (places.size() + 1) / 2;; count = (count + 1) / 2) {
    for (std::size_t at = 0; at < places.size();) {
      const std::vector<std::size_t> fewer = without(history, places, at, count);
      if (holds(part_of(history, fewer))) {
        at += count;
      } else {
        places = fewer;
      }
    }
    if (count <= 1) return places;
  }
}

}  // namespace distributed::history
