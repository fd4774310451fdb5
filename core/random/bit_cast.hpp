#pragma once
// std::bit_cast, which the C++ library of Emscripten 3.1.6 lacks. It has another name, because
// programs may open both namespaces.

#include <cstring>

namespace distributed {

template <typename To, typename From>
To bits_as(From from) {
  static_assert(sizeof(To) == sizeof(From));
  To to;
  std::memcpy(&to, &from, sizeof to);
  return to;
}

}  // namespace distributed
