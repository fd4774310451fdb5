#include "sharding/sharded_table.hpp"

#include <utility>

#include "partition/least_moves.hpp"

namespace distributed {

ShardedTable::ShardedTable(Users users, const Scheme& scheme, NodeId shards)
    : users_(std::make_shared<const Users>(std::move(users))) {
  take(Placement{*users_, scheme, shards}, {});
}

void ShardedTable::lay_out(const Scheme& scheme) {
  take(Placement{*users_, scheme, placement_->shards()}, {});
}

void ShardedTable::change_shards(bool joins) {
  Placement next = *placement_;
  const ShardChange expected = distributed::change_shards(next, *users_, joins);
  take(next, {.kind = joins ? Change::Kind::joined : Change::Kind::left, .expected = expected});
}

void ShardedTable::split_at(std::uint32_t value) {
  Placement next = *placement_;
  next.split_at(value);
  const std::vector<std::size_t> rows = counts();
  const std::size_t least =
      least_moves_to_even(std::span{rows}.subspan(1), users_->size(), next.shards());
  take(next, {.kind = Change::Kind::joined, .expected = {.least = least}});
}

bool ShardedTable::move_logical() {
  Placement next = *placement_;
  if (!next.move_logical(*users_)) return false;
  take(next, {.kind = Change::Kind::moved_by_hand});
  return true;
}

void ShardedTable::move_value(std::uint32_t value, NodeId shard) {
  Placement next = *placement_;
  next.move_value(value, shard);
  take(next, {.kind = Change::Kind::moved_by_hand});
}

void ShardedTable::insert(std::uint32_t rows) {
  Users more = *users_;
  more.add(rows);
  Placement next = *placement_;
  next.take_in(more);
  // The old rows stay where they are.
  before_ = owners_;
  before_.resize(more.size());
  const Column column = scheme().column();
  for (std::uint32_t row = users_->size(); row < more.size(); ++row)
    owners_.push_back(static_cast<std::uint8_t>(next.owner(more.value(row, column))));
  next_hundred_ = newcomers(more, next, 100);
  users_ = std::make_shared<const Users>(std::move(more));
  placement_ = std::make_shared<const Placement>(std::move(next));
  change_ = {.kind = Change::Kind::inserted, .rows = rows};
}

void ShardedTable::take(const Placement& next, Change change) {
  before_ = std::exchange(owners_, next.owners(*users_));  // first, because owners() may throw
  placement_ = std::make_shared<const Placement>(next);
  if (change.kind == Change::Kind::none) before_ = owners_;
  before_.resize(owners_.size());
  for (std::uint32_t row = 0; row < owners_.size(); ++row) {
    change.rows += before_[row] != owners_[row];
    change.moved += moved(row);
  }
  change_ = change;
  next_hundred_ = newcomers(*users_, next, 100);
}

std::uint32_t ShardedTable::moved_row(std::uint32_t from) const {
  for (std::uint32_t i = 0; i < users_->size(); ++i) {
    const auto row = static_cast<std::uint32_t>((std::uint64_t{from} + i) % users_->size());
    if (moved(row)) return row;
  }
  return from;
}

}  // namespace distributed
