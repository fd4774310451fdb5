#pragma once
// Places users on shards by one of four strategies, and shows what changes when a shard joins or
// leaves.
//
//   Placement placement(users, {Strategy::range}, 4);
//   placement.owner(value);                    // the shard of a value of the shard key: 1 to 4
//   placement.add_shard(users);                // adds shard 5, which remove_shard() would remove
//   placement.law(users, true);                // how many rows would move if a sixth joined
//
//   hash         mod N, the consistent ring (100 points per shard) or 4096 logical shards
//   range        neighboring values together; a new shard takes half of the fullest one, or all
//                ranges are redrawn evenly
//   directory    a table that can place each value on any shard
//   geographic   a table that places countries, whatever the shard key is
//
// Each shard starts with a contiguous block of logical shards: with 4096 on 8 shards, the first has
// 0 to 511 (logical_shards.hpp). Rebalancing moves whole logical shards, as few as possible.
//
// Sources: hash_mod.hpp, ring.hpp, value_ranges.hpp, whole_values.hpp.

#include <optional>
#include <string>
#include <vector>

#include "../partition/query.hpp"
#include "../partition/ring.hpp"
#include "users.hpp"

namespace distributed {

enum class Strategy : std::uint8_t { hash, range, directory, geographic };
enum class HashBy : std::uint8_t { mod_n, ring, logical };
enum class RangeGrowth : std::uint8_t { split, recut };

struct Scheme {
  Strategy strategy = Strategy::hash;
  HashBy hash_by = HashBy::mod_n;
  RangeGrowth growth = RangeGrowth::split;
  Column key = Column::user_id;

  /// The column that rows are placed by.
  Column column() const { return strategy == Strategy::geographic ? Column::country : key; }

  /// Whether this scheme and `other` place rows by the same method, ignoring the shard key.
  bool same_method(const Scheme& other) const {
    return strategy == other.strategy && (strategy != Strategy::hash || hash_by == other.hash_by) &&
           (strategy != Strategy::range || growth == other.growth);
  }
};

/// The ring that HashBy::ring uses for this many shards.
Ring ring_of_shards(NodeId shards);

class Placement {
 public:
  static constexpr std::size_t logical_shards = 4096;
  static constexpr NodeId most_shards = 1'000'000;

  /// Throws std::invalid_argument unless `shards` is 1 to most_shards, as add_shard() and split_at()
  /// do. A function that changes the placement also throws it if `users` lacks values that were placed.
  Placement(const Users& users, const Scheme& scheme, NodeId shards);

  NodeId shards() const { return shards_; }
  const Scheme& scheme() const { return scheme_; }
  /// The shard that has each logical shard; empty unless rows are placed by logical shards.
  const std::vector<NodeId>& logical() const { return logical_; }
  /// The logical shard of a key; it never changes.
  static std::size_t logical_shard_of(std::string_view key);

  void add_shard(const Users& users);
  /// Whether rows are placed by range, and `value` is in the same range as `value` - 1.
  bool can_split_at(std::uint32_t value) const;
  /// Adds a shard, which takes over the range that contains `value`, from `value` upward. Throws
  /// std::invalid_argument unless can_split_at(value).
  void split_at(std::uint32_t value);
  /// Removes the last shard. Throws std::invalid_argument if it is the only one.
  void remove_shard(const Users& users);

  /// Places any values that have been added to `users`, by the same rule.
  void take_in(const Users& users);

  /// Moves one nonempty logical shard from the fullest shard to the emptiest, and returns its
  /// number. Does nothing and returns none if rows are not placed by logical shards, or if all
  /// shards have the same number of rows.
  std::optional<std::size_t> move_logical(const Users& users);

  /// Moves all rows with one value to a shard. Throws std::invalid_argument unless the strategy is
  /// directory or geographic, and both the value and the shard exist.
  void move_value(std::uint32_t value, NodeId shard);

  /// The shard that holds a value of Scheme::column(). Throws std::out_of_range unless `value` is
  /// below owners().size().
  NodeId owner(std::uint32_t value) const { return owners_.at(value); }
  /// The shard of each value of Scheme::column().
  const std::vector<NodeId>& owners() const { return owners_; }
  /// The shard of each row of `users`.
  std::vector<NodeId> owners_of_rows(const Users& users) const;
  /// owners_of_rows() with one byte per row. Throws std::out_of_range for more than 255 shards.
  std::vector<std::uint8_t> owners(const Users& users) const;
  /// How many rows each shard has, indexed by shard number. Index 0 is unused.
  std::vector<std::size_t> counts(const Users& users) const;

  /// The shards that a query must ask for shard key values in [low, high). For one key, throws
  /// as owner() does.
  std::vector<NodeId> asked(Query::Kind kind, std::uint32_t low, std::uint32_t high) const;

  /// The expected number of rows that move if a shard joins or the last one leaves; none if the
  /// strategy has no formula for it. Throws std::invalid_argument if the only shard would leave.
  std::optional<double> law(const Users& users, bool joins) const;

 private:
  std::vector<std::size_t> rows_of_values(const Users& users) const;
  void place(const Users& users, NodeId shards);
  void assign_by_hash(const Users& users);

  Scheme scheme_;
  NodeId shards_;
  std::vector<NodeId> owners_;  // by value
  std::vector<NodeId> logical_;
};

}  // namespace distributed
