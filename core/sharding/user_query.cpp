#include "sharding/user_query.hpp"

#include <algorithm>

#include "internal/lists.hpp"
#include "random/distributions.hpp"
#include "text/error.hpp"

namespace distributed {

const char* name_of(Column column) {
  static constexpr const char* names[] = {"user id", "name", "country", "sign-up date"};
  const auto index = static_cast<std::size_t>(column);
  if (index >= std::size(names)) throw_out_of_range("users: there is no column ", index);
  return names[index];
}

std::string UserQuery::condition() const {
  if (kind == QueryKind::join) return "users join orders by user id";
  if (kind != QueryKind::range) return phrase({name_of(column), " = ", Users::text(column, low)});
  if (column == Column::country) {  // countries sort by region, not by name, so list each one
    std::string words = phrase({name_of(column), " = ", Users::text(column, low)});
    for (std::uint32_t value = low + 1; value < std::min(high, Users::countries); ++value) {
      append(words, {" or ", Users::text(column, value)});
    }
    return words;
  }
  if (column == Column::name && high >= Users::names) {
    return phrase({name_of(column), " from ", Users::text(column, low), " on"});
  }
  return phrase({name_of(column), " from ", Users::text(column, low), " to before ",
                 Users::text(column, high)});
}

std::uint32_t UserQuery::rows(const Users& users) const {
  if (kind == QueryKind::join) return users.size();
  if (column == Column::user_id) {  // the row's own number
    const std::uint32_t end = std::min(high, users.size());
    return end - std::min(low, end);
  }
  std::uint32_t found = 0;
  for (std::uint32_t row = 0; row < users.size(); ++row) {
    const std::uint32_t value = users.value(row, column);
    found += value >= low && value < high;
  }
  return found;
}

std::vector<NodeId> UserQuery::asked(const Placement& placement) const {
  if (kind == QueryKind::join) return placement.asked(Query::join, 0, 0);
  if (column != placement.scheme().column()) return placement.asked(Query::other_column, 0, 0);
  // A range of countries is a list of values, and a rule can place each one without a lookup.
  if (column == Column::country && placement.scheme().strategy != Strategy::directory) {
    std::vector<NodeId> shards;
    for (std::uint32_t country = low; country < std::min(high, Users::countries); ++country)
      insert_once(shards, placement.owner(country));
    return shards;
  }
  return placement.asked(of_one_value(placement) ? Query::one_key : Query::key_range, low, high);
}

UserQuery any_query(QueryKind kind, const Users& users, Column shard_key, std::uint32_t row,
                    Generator& rng) {
  UserQuery query{kind, kind == QueryKind::country ? Column::country : shard_key};
  if (kind == QueryKind::join) return query;
  query.low = users.value(row, query.column);
  query.high = query.low + 1;
  if (kind == QueryKind::range) {
    const std::uint32_t values = users.values(query.column);
    const std::uint32_t span = std::min(values, std::max(2u, values / 6));
    query.low = uniform_below(rng, values - span);
    query.high = query.low + span;
  }
  return query;
}

}  // namespace distributed
