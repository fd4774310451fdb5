// Registers Replication Lag.

#include "replication_lag/model.hpp"
#include "replication_lag/staging.hpp"
#include "replication_lag/texts.hpp"
#include "replication_lag/view_experiments.hpp"
#include "replication_lag/view_site.hpp"
#include "stage/draw/view.hpp"

namespace microsims {
namespace {

namespace texts = replication_lag_texts;

constexpr Named moments[] = {{"stale-read", texts::moment_stale},
                             {"promoted", texts::moment_failover},
                             {"degraded", texts::moment_timeout}};

class ReplicationLagView : public ViewOf<ReplicationLag> {
  void draw(Canvas& canvas, const Box& area, const ReplicationLag& model) override {
    replication_lag_sim::draw_site(canvas, area, model);
  }
};

std::array<Text, 3> things_to_try() {
  return {texts::try_1, texts::try_2, texts::try_3};
}

}  // namespace

extern const Sim replication_lag;
const Sim replication_lag = sim_of<ReplicationLag, ReplicationLagView>(
    {.id = "replication-lag",
     .title = texts::title,
     .texts = texts::all_texts,
     .step = 0.5,
     .first = "write,read,crash-leader",
     .first_screen_override = "mode,hold",
     .moved_from_experiments = "acks,ack-timeout,far-replica,cut-leader,remedy",
     .settings = {.apply_from_now_on = "hold",
                  .replay_moves = "mode,remedy,acks,ack-timeout,far-replica",
                  .start_over = "link,apply"},
     .unlisted = "write,read-from,read,crash-leader",
     .questions = replication_lag_questions,
     .tasks = replication_lag_story,
     .moments = moments,
     .has_board = true,
     .shows = show(replication_lag_sim::Layout::site, replication_lag_sim::Part::timings),
     .things_to_try = things_to_try});

}  // namespace microsims
