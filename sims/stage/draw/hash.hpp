#pragma once
// The hash by which a frame recognizes what the previous one drew. It is never stored.

#include <cstdint>

namespace microsims {

constexpr std::uint64_t hash_multiplier = 0x9e3779b97f4a7c15u;

inline std::uint64_t hash_combine(std::uint64_t hash, std::uint64_t value) {
  hash = (hash ^ value) * hash_multiplier;
  return hash ^ hash >> 29;
}

}  // namespace microsims
