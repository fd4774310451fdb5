// Replication Lag: what can go wrong while the replicas trail their leader?

#include "replication_lag/experiments.hpp"
#include "replication_lag/narrator/narrator.hpp"
#include "replication_lag/staging.hpp"
#include "replication_lag/story.hpp"
#include "replication_lag/texts.hpp"
#include "replication_lag/view/view.hpp"

namespace microsims {
namespace {

namespace texts = replication_lag_texts;

constexpr Named moments[] = {{"stale-read", texts::moment_stale},
                             {"promoted", texts::moment_failover},
                             {"degraded", texts::moment_timeout}};

std::array<Text, 3> things_to_try() {
  return {texts::try_1, texts::try_2, texts::try_3};
}

}  // namespace

extern const Sim replication_lag;
const Sim replication_lag = sim_of<ReplicationLag, replication_lag_sim::SiteView>(
    {.id = "replication-lag",
     .title = texts::title,
     .texts = texts::all_texts,
     .step = 0.5,
     .narrator = replication_lag_sim::narrator,
     .only_first = "write,read,crash-leader",
     .questions = replication_lag_questions,
     .tasks = replication_lag_story,
     .moments = moments,
     .has_board = true,
     .shows = show(replication_lag_sim::Layout::site, replication_lag_sim::Part::timings),
     .things_to_try = things_to_try});

}  // namespace microsims
