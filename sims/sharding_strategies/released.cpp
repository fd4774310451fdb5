// What only the links and embeds of earlier releases need.

#include "sharding_strategies/model/model.hpp"
#include "sharding_strategies/texts.hpp"

void microsims::ShardingStrategies::declare_restore_table() {
  controls_
      .button("restore-table", sharding_strategies_texts::restore_table, [this] { start_over(); })
      .shown(Shown::never);
}
