#pragma once
// The slot of a key in Redis Cluster: one of 16384, by the CRC16 of the key or of its hash tag.
//
//   redis_slot("somekey");                    // 11058
//   redis_slot("foo{hash_tag}");              // 2515, the same as for "bar{hash_tag}"
//   redis_key_tag("{user1000}.following");    // "user1000"
//
// Keys with the same tag have the same slot, so that one command can use several of them.
//
// Source: Redis Cluster specification, "Key distribution model" and "Hash tags".

#include <cstddef>
#include <string_view>

#include "shard_map.hpp"

namespace distributed {

inline constexpr std::size_t redis_slots = 16384;

/// The part of a key that is hashed: the text between its first { and the next }, or the whole key
/// if there is no such text.
std::string_view redis_key_tag(std::string_view key);

/// CRC16 of the key's tag, mod 16384.
std::size_t redis_slot(std::string_view key);

/// Gives the nodes, in the order of their ids, the slots that `redis-cli --cluster create` would.
/// Does nothing unless the map has 16384 shards and all weights are equal, as in Redis. Later
/// changes leave the remainders where they are.
void lay_out_as_redis(ShardMap& slots);

}  // namespace distributed
