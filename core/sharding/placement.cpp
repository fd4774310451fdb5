#include "sharding/placement.hpp"

#include <algorithm>
#include <limits>

#include "hash/xxh64.hpp"
#include "internal/arguments.hpp"
#include "partition/hash_mod.hpp"
#include "partition/range.hpp"
#include "partition/value_ranges.hpp"
#include "partition/whole_values.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

// Shard numbers are indexes and loop bounds, which would wrap around at 2^32.
void check_shards(NodeId shards) {
  validate_between("placement: the number of shards", shards, 1, Placement::most_shards);
}

std::vector<Node> nodes_up_to(NodeId shards) {
  if (shards > 0) check_shards(shards);
  std::vector<Node> nodes;
  for (NodeId number = 1; number <= shards; ++number) {
    nodes.push_back({.id = number, .name = phrase({"shard-", number})});
  }
  return nodes;
}

std::vector<std::size_t> one_each() {
  return std::vector<std::size_t>(Placement::logical_shards, 1);
}

}  // namespace

Ring ring_of_shards(NodeId shards) {
  return Ring{{.vnodes = 100}, nodes_up_to(shards)};
}

Placement::Placement(const Users& users, const Scheme& scheme, NodeId shards)
    : scheme_(scheme), shards_(shards) {
  check_shards(shards);
  if (scheme.strategy == Strategy::hash && scheme.hash_by == HashBy::logical) {
    logical_ = even_runs(one_each(), shards);
  }
  place(users, shards);
}

// Places all values again, but keeps the map of logical shards.
void Placement::place(const Users& users, NodeId shards) {
  shards_ = shards;
  owners_.clear();
  switch (scheme_.strategy) {
    case Strategy::hash:
      return assign_by_hash(users);
    case Strategy::range:
      owners_ = even_runs(users.rows_of_values(scheme_.key), shards_);
      return;
    case Strategy::directory:
      owners_ = dealt(users.rows_of_values(scheme_.key), shards_);
      return;
    case Strategy::geographic:
      // Countries are listed by continent, so contiguous blocks keep regions together.
      for (std::uint32_t country = 0; country < Users::countries; ++country) {
        owners_.push_back(1 + country * shards_ / Users::countries);
      }
  }
}

// Assigns the values that have no shard yet.
void Placement::assign_by_hash(const Users& users) {
  const std::uint32_t values = users.values(scheme_.key);
  const auto assign = [&](const auto& owner) {
    for (auto value = static_cast<std::uint32_t>(owners_.size()); value < values; ++value) {
      owners_.push_back(owner(Users::key(scheme_.key, value)));
    }
  };
  switch (scheme_.hash_by) {
    case HashBy::mod_n:
      return assign([mod = HashModPartitioner{nodes_up_to(shards_)}](std::string_view key) {
        return mod.owner(key);
      });
    case HashBy::ring:
      return assign(
          [ring = ring_of_shards(shards_)](std::string_view key) { return ring.owner(key); });
    case HashBy::logical:
      return assign([this](std::string_view key) { return logical_[logical_shard_of(key)]; });
  }
}

std::size_t Placement::logical_shard_of(std::string_view key) {
  return static_cast<std::size_t>(xxh64(key) % logical_shards);
}

// A smaller table can't be the one that was placed, and would cut owners_ short.
std::vector<std::size_t> Placement::rows_of_values(const Users& users) const {
  std::vector<std::size_t> rows = users.rows_of_values(scheme_.column());
  if (rows.size() < owners_.size())
    throw_invalid_argument("placement: these users lack values that have been placed");
  return rows;
}

void Placement::add_shard(const Users& users) {
  const NodeId newcomer = shards_ + 1;
  check_shards(newcomer);
  const std::vector<std::size_t> rows = rows_of_values(users);
  // relieve() and split_fullest() reject values that weren't taken in, so shards_ changes later.
  if (scheme_.strategy >= Strategy::directory) {
    relieve(owners_, rows, newcomer);
  } else if (scheme_.strategy == Strategy::range && scheme_.growth == RangeGrowth::split) {
    split_fullest(owners_, rows, newcomer);
  } else {
    if (!logical_.empty()) relieve(logical_, one_each(), newcomer);
    place(users, newcomer);
  }
  shards_ = newcomer;
}

bool Placement::can_split_at(std::uint32_t value) const {
  return scheme_.strategy == Strategy::range && value > 0 && value < owners_.size() &&
         owners_[value - 1] == owners_[value];
}

void Placement::split_at(std::uint32_t value) {
  if (!can_split_at(value)) throw_invalid_argument("placement: ", value, " is not inside a range");
  check_shards(shards_ + 1);
  std::replace(owners_.begin() + value, owners_.end(), owners_[value - 1], ++shards_);
}

void Placement::remove_shard(const Users& users) {
  const NodeId staying = shards_ - 1;
  check_shards(staying);
  const std::vector<std::size_t> rows = rows_of_values(users);
  if (scheme_.strategy >= Strategy::directory) {
    hand_over(owners_, rows, shards_, staying);
  } else if (scheme_.strategy == Strategy::range && scheme_.growth == RangeGrowth::split) {
    merge_with_neighbour(owners_, rows, shards_);
  } else {
    if (!logical_.empty()) hand_over(logical_, one_each(), shards_, staying);
    place(users, staying);
  }
  shards_ = staying;
}

void Placement::take_in(const Users& users) {
  // Counting the rows takes a pass over the table, which only a lookup table needs.
  const std::uint32_t values = users.values(scheme_.column());
  if (values < owners_.size() || scheme_.strategy >= Strategy::directory)
    return deal_rest(owners_, rows_of_values(users), shards_);  // throws for another table
  if (scheme_.strategy == Strategy::hash) return assign_by_hash(users);
  owners_.empty() ? place(users, shards_) : owners_.resize(values, owners_.back());
}

std::optional<std::size_t> Placement::move_logical(const Users& users) {
  if (logical_.empty()) return std::nullopt;
  rows_of_values(users);  // throws for another table
  const std::vector<std::size_t> rows = counts(users);
  const auto fullest =
      static_cast<NodeId>(std::max_element(rows.begin() + 1, rows.end()) - rows.begin());
  const auto emptiest =
      static_cast<NodeId>(std::min_element(rows.begin() + 1, rows.end()) - rows.begin());
  if (rows[fullest] == rows[emptiest]) return std::nullopt;
  std::uint32_t row = 0;
  while (owner(users.value(row, scheme_.key)) != fullest) ++row;
  const std::size_t shard =
      logical_shard_of(Users::key(scheme_.key, users.value(row, scheme_.key)));
  logical_[shard] = emptiest;
  place(users, shards_);
  return shard;
}

void Placement::move_value(std::uint32_t value, NodeId shard) {
  if (scheme_.strategy < Strategy::directory || value >= owners_.size() || shard < 1 ||
      shard > shards_) {
    throw_invalid_argument("placement: only a lookup table can move a value, which must be below ",
                           owners_.size(), ", to a shard from 1 to ", shards_);
  }
  owners_[value] = shard;
}

std::vector<NodeId> Placement::owners_of_rows(const Users& users) const {
  const Column column = scheme_.column();
  // Each row has a user id of its own.
  if (column == Column::user_id && users.size() == owners_.size()) return owners_;
  std::vector<NodeId> owners(users.size());
  std::uint32_t row = 0;
  for (NodeId& each : owners) each = owner(users.value(row++, column));
  return owners;
}

std::vector<std::uint8_t> Placement::owners(const Users& users) const {
  if (shards_ > std::numeric_limits<std::uint8_t>::max()) {
    throw_out_of_range("placement: ", shards_, " shards do not fit into bytes, see owners_of_rows");
  }
  const std::vector<NodeId> owners = owners_of_rows(users);
  return {owners.begin(), owners.end()};
}

std::vector<std::size_t> Placement::counts(const Users& users) const {
  std::vector<std::size_t> counts(shards_ + 1);
  for (const NodeId owner : owners_of_rows(users)) ++counts[owner];
  return counts;
}

std::vector<NodeId> Placement::asked(Query::Kind kind, std::uint32_t low,
                                     std::uint32_t high) const {
  if (kind == Query::one_key) return {owner(low)};
  // Unless neighboring values are kept together, a range may be on any shard.
  const bool few = kind == Query::key_range && scheme_.strategy == Strategy::range;
  // A range may reach beyond the last value, or be empty.
  high = std::min(high, static_cast<std::uint32_t>(owners_.size()));
  const auto first = owners_.begin() + std::min(low, high);
  const auto last = owners_.begin() + high;
  std::vector<NodeId> shards;
  for (NodeId shard = 1; shard <= shards_; ++shard) {
    if (!few || std::find(first, last, shard) != last) shards.push_back(shard);
  }
  return shards;
}

std::optional<double> Placement::law(const Users& users, bool joins) const {
  const NodeId fewer = shards_ - (joins ? 0 : 1);
  check_shards(fewer);
  const double rows = users.size(), share = 1.0 / (fewer + 1);
  switch (scheme_.strategy) {
    case Strategy::hash:
      return rows * (scheme_.hash_by == HashBy::mod_n ? 1 - share : share);
    case Strategy::directory:
      return rows * share;
    case Strategy::geographic:
      return std::nullopt;
    case Strategy::range:
      break;
  }
  if (scheme_.growth == RangeGrowth::recut) return rows * recut_share(fewer, fewer);
  const std::vector<std::size_t> counts = this->counts(users);
  return joins ? static_cast<double>(*std::max_element(counts.begin(), counts.end())) / 2
               : static_cast<double>(counts.back());
}

}  // namespace distributed
