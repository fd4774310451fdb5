#include "keys.hpp"
#include "promises.hpp"
#include "sharding_strategies/model/model.hpp"
#include "sharding_strategies/texts.hpp"

using namespace microsims;

namespace play {
namespace {

// Under both strategies, every row is on an existing shard, a query visits every shard with a
// matching row and waits for all of them, and only an overloaded shard is called hot.
std::string broken(const ShardingStrategies& sim) {
  const auto& users = sim.table().users();
  for (int side = 0; side < 2; ++side) {
    const auto& table = sim.table(side);
    std::size_t rows = 0;
    for (const std::size_t each : sim.row_counts(side)) rows += each;
    if (rows != users.size() || table.users().size() != rows) return "rows are miscounted";
    for (std::uint32_t row = 0; row < users.size(); ++row) {
      const int owner = table.owners()[row];
      if (owner < 1 || owner > sim.shards()) return "a row is on no shard";
      if (sim.query_has_filter() && sim.matches_query(row) && !sim.asked_of(owner, side)) {
        return "a query missed a matching row";
      }
    }
    for (int shard = 1; shard <= sim.shards() && !sim.moving(); ++shard) {
      const auto* asked = sim.asked_of(shard, side);
      if (asked && asked->answered > sim.now())
        return "the sim is idle before every shard has responded";
    }
    const int hot = sim.assess_key(side).hot;
    const auto place = static_cast<std::size_t>(hot);
    const double share = static_cast<double>(users.size()) / sim.shards();
    if (hot > 0 && table.next_hundred()[place] < 90 &&
        static_cast<double>(table.counts()[place]) <= 1.2 * share) {
      return "a shard is called hot that is not";
    }
  }
  namespace key = sharding_strategies_texts;
  const std::string news = play::narrated(sim).status_line().news;
  if (says(news, key::runs_hot) && sim.assess_key(0).hot + sim.assess_key(1).hot == 0)
    return "no shard is hot";
  const bool alike = sim.table(0).scheme().strategy == sim.table(1).scheme().strategy;
  return alike ? "a strategy is compared with itself" : "";
}

const Promises<ShardingStrategies> sharding_strategies_promises{broken};

}  // namespace
}  // namespace play
