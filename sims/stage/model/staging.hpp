#pragma once
// What a scene shows: one of its sim's layouts, and some of its parts. A sim names both in enums, so
// the compiler checks them, and its view never has to know whether it is drawing a task.
//
//   enum class Layout { calculator, cafe };
//   enum class Part { checkout, overlap };
//   .shows = show(Layout::cafe, Part::checkout), .shows_once_won = parts(Part::overlap)

#include <concepts>
#include <cstdint>
#include <type_traits>

namespace microsims {

template <typename T>
concept Enumeration = std::is_enum_v<T>;

struct Parts {
  std::uint32_t bits = 0;

  constexpr bool has(Enumeration auto part) const {
    return (bits >> static_cast<unsigned>(part) & 1U) != 0;
  }
};

template <Enumeration Part, std::same_as<Part>... More>
constexpr Parts parts(Part first, More... more) {
  return {((1U << static_cast<unsigned>(first)) | ... | (1U << static_cast<unsigned>(more)))};
}

struct Staging {
  unsigned layout = 0;
  Parts parts{};
};

template <Enumeration Layout, Enumeration... Part>
requires(!std::same_as<Layout, Part> && ...) constexpr Staging show(Layout layout, Part... shown) {
  if constexpr (sizeof...(shown) == 0) {
    return {static_cast<unsigned>(layout)};
  } else {
    return {static_cast<unsigned>(layout), parts(shown...)};
  }
}

}  // namespace microsims
