#pragma once
// A stable sort for programs in which the size of its code matters more than its speed.
//
//   stable_sort(arrivals);                               // ascending
//   stable_sort(values, [](const Sibling& a, const Sibling& b) { return a.write < b.write; });
//   for (const std::size_t i : sorted_places(keys.size(), [&](std::size_t a, std::size_t b) {
//          return keys[a].point < keys[b].point;
//        })) ...                                         // visits the keys in order; none moves
//
// std::sort generates one to two kilobytes of code for every type and comparator. Here a single
// function sorts indexes for all types. It is meant for the small arrays of a simulation: with a
// million elements, std::sort is several times faster.
//
// It is a bottom-up merge sort: at most n log2 n comparisons, and about n if the elements are
// already in order. Equal elements keep their order, so results do not depend on the standard
// library.

#include <algorithm>
#include <cstddef>
#include <functional>
#include <type_traits>
#include <vector>

namespace distributed {

/// A non-owning reference to a function that compares two elements by index. The function must
/// outlive it, which a temporary passed as an argument does.
class Comparison {
 public:
  template <typename Before>
  requires(!std::is_same_v<Before, Comparison>)  // NOLINTNEXTLINE(google-explicit-constructor)
      Comparison(const Before& before)
      : function_(&before), call_([](const void* function, std::size_t a, std::size_t b) -> bool {
          return (*static_cast<const Before*>(function))(a, b);
        }) {}

  bool operator()(std::size_t a, std::size_t b) const { return call_(function_, a, b); }

 private:
  const void* function_;
  bool (*call_)(const void*, std::size_t, std::size_t);
};

/// The indexes 0 ... count - 1, sorted by their elements. Equal elements keep their order.
std::vector<std::size_t> sorted_places(std::size_t count, Comparison before);

/// Permutes the array so that index i gets the element that was at places[i]. Elements must be
/// `size` bytes long and trivially copyable. Throws std::out_of_range for a place beyond the last.
void rearrange(void* elements, std::size_t size, const std::vector<std::size_t>& places);

/// Sorts the elements. Equivalent elements keep their order.
template <typename T, typename Before = std::less<>>
void stable_sort(std::vector<T>& elements, Before before = {}) {
  const std::vector<std::size_t> places =
      sorted_places(elements.size(), [&elements, &before](std::size_t a, std::size_t b) {
        return before(elements[a], elements[b]);
      });
  if constexpr (std::is_trivially_copyable_v<T>) {
    rearrange(elements.data(), sizeof(T), places);  // NOLINT(bugprone-sizeof-expression): any T
  } else {
    std::vector<T> sorted;
    for (const std::size_t place : places) sorted.push_back(std::move(elements[place]));
    elements = std::move(sorted);
  }
}

}  // namespace distributed
