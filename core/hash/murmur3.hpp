#pragma once
// MurmurHash3 x64_128, and the token that Cassandra derives from it.
//
//   Hash128 hash = murmur3_x64_128("hello", 1);
//   std::int64_t token = cassandra_token("123");     // -7468325962851647638
//
// Cassandra's port to Java reads the last, incomplete block through signed bytes. If that block has
// a byte of 0x80 or more, the hash differs from that of all other implementations. Both variants
// are here.
//
// Sources: A. Appleby, MurmurHash3.cpp in SMHasher (public domain); Apache Cassandra,
// org.apache.cassandra.utils.MurmurHash and dht.Murmur3Partitioner.

#include <cstdint>
#include <string_view>

namespace distributed {

/// A 128-bit hash as its two halves, in the order in which the reference code outputs them.
struct Hash128 {
  std::uint64_t first = 0;
  std::uint64_t second = 0;

  friend bool operator==(const Hash128&, const Hash128&) = default;
};

/// MurmurHash3 x64_128 of the bytes of `key`.
Hash128 murmur3_x64_128(std::string_view key, std::uint32_t seed = 0);

/// The token of `key` on Cassandra's ring (Murmur3Partitioner). The minimum, -2^63, means "before
/// all tokens" and is reserved for the empty key, so a key that hashes to it gets the maximum.
std::int64_t cassandra_token(std::string_view key);

}  // namespace distributed
