#include "sharding_strategies/staging.hpp"
#include "sharding_strategies/texts.hpp"
#include "sharding_strategies/view.hpp"
#include "sharding_strategies/view_experiments.hpp"

namespace microsims {
namespace {

namespace texts = sharding_strategies_texts;

constexpr Question questions[] = {
    {"compare", texts::ask_compare, "move-logical",
     draw_with_model<sharding_experiments::explain_rules>, 0, false},
    {"methods", texts::ask_methods, "remove-shard",
     draw_with_model<sharding_experiments::draw_methods>, 200},
    {"keys", texts::ask_keys, "zipf", draw_with_model<sharding_experiments::draw_keys>, 220},
    {"fan-out", texts::ask_fan_out, "slow", draw_with_model<sharding_experiments::draw_fan_out>,
     220},
    {"directory", texts::ask_directory, "directory-down,redirect,cache,look-up",
     draw_with_model<sharding_experiments::explain_lookups>, 0, false}};

constexpr Named moments[] = {{"moved", texts::moment_moved},
                             {"inserted", texts::moment_inserted},
                             {"query-answered", texts::moment_query},
                             {"query-failed", texts::moment_query_failed}};

std::array<Text, 3> things_to_try() {
  return {sharding_strategies_texts::try_1, sharding_strategies_texts::try_2,
          sharding_strategies_texts::try_3};
}

}  // namespace

extern const Sim sharding_strategies;
const Sim sharding_strategies = sim_of<ShardingStrategies, ShardingStrategiesView>(
    {.id = "sharding-strategies",
     .title = sharding_strategies_texts::title,
     .texts = sharding_strategies_texts::all_texts,
     .step = 0.5,
     .first = "add-shard,strategy",
     .first_screen_override = "strategy,shard-key,add-shard",
     .moved_from_experiments = "shard-key,beside,rows,insert,hash-by,range-growth",
     .settings = {.apply_from_now_on = "query",
                  .replay_moves = "strategy,shard-key,beside,hash-by,range-growth",
                  .start_over = "rows"},
     .unlisted = "diagram,run-query,insert,remove-shard,zipf,directory-down",
     .questions = questions,
     .tasks = sharding_strategies_story,
     .moments = moments,
     .has_board = true,
     .shows = show(sharding_scene::Layout::compared, sharding_scene::Part::tooltips,
                   sharding_scene::Part::handles),
     .things_to_try = things_to_try});

}  // namespace microsims
