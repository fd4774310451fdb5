// Sharding Strategies: what does each way to split a table cost when it grows, is queried and takes inserts?

#include "sharding_strategies/experiments.hpp"
#include "sharding_strategies/narrator/narrator.hpp"
#include "sharding_strategies/staging.hpp"
#include "sharding_strategies/story.hpp"
#include "sharding_strategies/texts.hpp"
#include "sharding_strategies/view/view.hpp"

namespace microsims {
namespace {

namespace texts = sharding_strategies_texts;
using namespace sharding_sim;

constexpr Question questions[] = {{.id = "compare",
                                   .words = texts::ask_compare,
                                   .answer = draw_with_model<explain_rules>,
                                   .is_listed = false},
                                  {.id = "methods",
                                   .words = texts::ask_methods,
                                   .answer = draw_with_model<draw_methods>,
                                   .chart_height = 200},
                                  {.id = "keys",
                                   .words = texts::ask_keys,
                                   .answer = draw_with_model<draw_keys>,
                                   .chart_height = 220},
                                  {.id = "fan-out",
                                   .words = texts::ask_fan_out,
                                   .answer = draw_with_model<draw_fan_out>,
                                   .chart_height = 220},
                                  {.id = "directory",
                                   .words = texts::ask_directory,
                                   .answer = draw_with_model<explain_lookups>,
                                   .is_listed = false}};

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
     .narrator = narrator,
     .only_first = "add-shard,strategy",
     .has_messages_tab = false,
     .questions = questions,
     .tasks = sharding_strategies_story,
     .moments = moments,
     .has_board = true,
     .shows = show(sharding_scene::Layout::compared, sharding_scene::Part::tooltips,
                   sharding_scene::Part::handles),
     .things_to_try = things_to_try});

}  // namespace microsims
