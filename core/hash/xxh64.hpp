#pragma once
// XXH64, a fast, high-quality 64-bit hash. Envoy's ring and this library's default ring use it.
//
//   std::uint64_t hash = xxh64("node-4#17");
//
// Source: Y. Collet's xxHash, specification at github.com/Cyan4973/xxHash/blob/dev/doc. This wraps
// the xxHash library, whose header only xxh64.cpp includes.

#include <cstdint>
#include <string_view>

namespace distributed {

/// The XXH64 of the bytes of `key`.
std::uint64_t xxh64(std::string_view key, std::uint64_t seed = 0);

}  // namespace distributed
