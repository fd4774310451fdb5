#pragma once
// Row ids that contain the number of their logical shard. Each shard makes its own ids.
//
//   const InstagramId id{.milliseconds = now - instagram_epoch, .shard = 5, .sequence = 1};
//   const std::uint64_t number = pack(id);
//   instagram_id(number).shard;              // 5: no lookup needed
//
//   Instagram   | 41 bits milliseconds | 13 bits shard | 10 bits sequence |
//   Pinterest   | 2 reserved | 16 bits shard | 10 bits type | 36 bits row |
//
// Instagram's ids increase with time. Pinterest's increase with the row number within a shard.
//
//   InstagramSequence ids;                   // one for each shard
//   ids.next(now_ms, 5);                     // nullopt after 1024 ids in the same millisecond
//
// Sources: M. Krieger, "Sharding & IDs at Instagram", 2012 (at most 8192 shards, and 1024 ids per
// shard per millisecond); M. Weiner, "Sharding Pinterest: How we scaled our MySQL fleet", 2015.
// Krieger takes the sequence mod 1024 and assumes that this limit is never reached, whereas next()
// returns no id. He says that 41 bits last 41 years, but 2^41 ms is 69 years. Ids of this kind are
// called Snowflake ids, after Twitter's.

#include <cstdint>
#include <optional>

namespace distributed {

/// The Unix time in ms at which Instagram's ids begin.
inline constexpr std::uint64_t instagram_epoch = 1314220021721;

struct InstagramId {
  std::uint64_t milliseconds = 0;  ///< since the epoch, below 2^41
  std::uint32_t shard = 0;         ///< below 2^13
  std::uint32_t sequence = 0;      ///< below 2^10

  friend bool operator==(const InstagramId&, const InstagramId&) = default;
};

struct PinterestId {
  std::uint32_t shard = 0;  ///< below 2^16
  std::uint32_t type = 0;   ///< the kind of object in the row, below 2^10
  std::uint64_t row = 0;    ///< the row number in the shard's table, below 2^36

  friend bool operator==(const PinterestId&, const PinterestId&) = default;
};

/// Packs the id into 64 bits. Both throw std::out_of_range if a field does not fit.
std::uint64_t pack(const InstagramId& id);
std::uint64_t pack(const PinterestId& id);

/// The parts of an id; Pinterest's reserved bits are ignored.
InstagramId instagram_id(std::uint64_t number);
PinterestId pinterest_id(std::uint64_t number);

/// Makes the ids of one shard.
class InstagramSequence {
 public:
  /// A new id for this millisecond since the epoch. Returns none if 1024 ids were already issued in
  /// it, or if the clock has gone backward. Throws as pack() does.
  std::optional<std::uint64_t> next(std::uint64_t milliseconds, std::uint32_t shard);

 private:
  std::uint64_t milliseconds_ = 0;
  std::uint32_t made_ = 0;  // ids issued in that millisecond
};

}  // namespace distributed
