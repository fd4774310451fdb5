// What only the links and embeds of earlier releases need.

#include "sharding_strategies/released.hpp"

#include "sharding_strategies/model/model.hpp"
#include "sharding_strategies/texts.hpp"

namespace microsims::sharding_sim {

Released released() {
  return {.only_first = "add-shard,strategy",
          .only_explore = "shard-key,beside,rows,insert,hash-by,range-growth"};
}

}  // namespace microsims::sharding_sim

void microsims::ShardingStrategies::declare_restore_table() {
  controls_
      .button("restore-table", sharding_strategies_texts::restore_table, [this] { start_over(); })
      .shown(Shown::never);
}
