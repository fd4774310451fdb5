#pragma once
// A table of users on shards, and what the last change moved.
//
//   ShardedTable table(Users{42, 60, 1}, {Strategy::hash}, 4);
//   table.change_shards(true);                  // adds a fifth shard
//   table.change().rows;                        // how many rows moved
//   table.before()[row], table.owners()[row];   // the row's old and new shard
//   table.next_hundred()[3];                    // how many of the next 100 users shard 3 will get
//
// Copies share the rows and the placement, which never change in place.

#include <memory>

#include "studies.hpp"

namespace distributed {

class ShardedTable {
 public:
  struct Change {
    enum class Kind : std::uint8_t { none, joined, left, moved_by_hand, inserted };
    Kind kind = Kind::none;
    std::uint32_t rows = 0;   ///< rows that moved or were inserted
    std::uint32_t moved = 0;  ///< rows that moved
    ShardChange expected{};
  };

  /// Throws std::out_of_range for more than 255 shards, as change_shards() does.
  ShardedTable(Users users, const Scheme& scheme, NodeId shards);

  /// Places all rows again on the same number of shards, and resets change() to Kind::none.
  void lay_out(const Scheme& scheme);

  void change_shards(bool joins);
  /// Throws as Placement::split_at does.
  void split_at(std::uint32_t value);
  /// Moves a logical shard as Placement::move_logical does. Returns false if none was moved.
  bool move_logical();
  /// Throws as Placement::move_value does.
  void move_value(std::uint32_t value, NodeId shard);
  void insert(std::uint32_t rows);

  const Users& users() const { return *users_; }
  const Placement& placement() const { return *placement_; }
  const Scheme& scheme() const { return placement_->scheme(); }
  int shards() const { return static_cast<int>(placement_->shards()); }
  const Change& change() const { return change_; }

  /// The shard of each row, now and before the last change. before() is 0 for a row that the last
  /// change inserted.
  const std::vector<std::uint8_t>& owners() const { return owners_; }
  const std::vector<std::uint8_t>& before() const { return before_; }
  bool moved(std::uint32_t row) const {
    return before_.at(row) != 0 && before_[row] != owners_[row];
  }

  /// How many rows each shard has, and how many of the next 100 inserted rows it will get. Both are
  /// indexed by shard number.
  std::vector<std::size_t> counts() const { return placement_->counts(*users_); }
  const std::vector<std::size_t>& next_hundred() const { return next_hundred_; }

  /// The first row that the last change moved, searching from `from` and wrapping around. Returns
  /// `from` if no row moved.
  std::uint32_t moved_row(std::uint32_t from) const;

 private:
  void take(const Placement& next, Change change);

  std::shared_ptr<const Users> users_;
  std::shared_ptr<const Placement> placement_;
  std::vector<std::uint8_t> owners_, before_;
  std::vector<std::size_t> next_hundred_;
  Change change_;
};

}  // namespace distributed
