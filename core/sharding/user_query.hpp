#pragma once
// Queries for users: how many rows they find, and which shards they must ask.
//
//   UserQuery query = any_query(QueryKind::range, users, Column::user_id, row, rng);
//   query.condition();                           // "user id from 12 to before 22"
//   query.rows(users);                           // 10
//   query.asked(placement);                      // the shards that must be asked
//
// A range query is over the shard key and covers a sixth of its values. A join matches users with
// their orders, which are sharded by user id with the same strategy. If users are also sharded by
// user id, the join is local to each shard. Otherwise rows must be shuffled (query.hpp).

#include "placement.hpp"

namespace distributed {

enum class QueryKind : std::uint8_t { one_key, range, country, join };

struct UserQuery {
  QueryKind kind = QueryKind::one_key;
  Column column = Column::user_id;
  std::uint32_t low = 0, high = 0;  ///< values in [low, high); unused by a join

  std::string condition() const;

  /// How many rows the query finds.
  std::uint32_t rows(const Users& users) const;

  /// Whether the query is a co-located join, which moves no rows between shards.
  bool joins_by_itself(const Placement& placement) const {
    return kind == QueryKind::join && placement.scheme().column() == Column::user_id;
  }

  /// Whether the query asks for one value of the column by which rows are placed.
  bool of_one_value(const Placement& placement) const {
    return high == low + 1 && column == placement.scheme().column();
  }

  std::vector<NodeId> asked(const Placement& placement) const;
};

/// The column's display name, such as "user id".
const char* name_of(Column column);

/// Makes a query of the given kind. A one_key or country query asks for the shard key or country of
/// `row`, and a range query for a random range of the shard key.
UserQuery any_query(QueryKind kind, const Users& users, Column shard_key, std::uint32_t row,
                    Generator& rng);

}  // namespace distributed
