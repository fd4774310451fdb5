// The story: the learner turns up the traffic and adds replicas, until replicas stop helping.

#include "read_replica_load/story.hpp"

#include "read_replica_load/model/model.hpp"
#include "read_replica_load/staging.hpp"
#include "read_replica_load/texts.hpp"

namespace microsims {
namespace {

namespace texts = read_replica_load_texts;
using distributed::simulation::seconds;
using replica_scene::Layout, replica_scene::Part;
using tasks::Attempt, tasks::lost, tasks::miss, tasks::note, tasks::Status, tasks::won;
using Trouble = ReadReplicaLoad::Trouble;

// Whether the current settings have run long enough to judge them.
bool is_measured(const ReadReplicaLoad& cluster) {
  return cluster.test().measured() >= seconds(1);
}

// The expected utilization of the busiest node, so that a lucky second can't meet a goal.
double busiest(const ReadReplicaLoad& cluster) {
  return cluster.busiest_node().utilization();
}

bool keeps_up(const ReadReplicaLoad& cluster) {
  return is_measured(cluster) && cluster.test().trouble() == Trouble::none;
}

// The steppers don't start the load, which stops by itself after a minute.
Status ask_for_load(const Attempt& attempt) {
  return attempt.count("rate,replicas") > 0 ? note(texts::not_measured) : Status{};
}

Status limit_goal(const Attempt& attempt, const ReadReplicaLoad& cluster) {
  if (busiest(cluster) > 1.001 && cluster.troubled_by(Trouble::refusing)) {
    const ReadReplicaLoad::Demand demand = cluster.busiest_node();
    return won(texts::limit_result, {{"writes", number_text(demand.writes, 0)},
                                     {"reads", number_text(demand.reads, 0)}});
  }
  if (!cluster.test().under_load()) return ask_for_load(attempt);
  return note(busiest(cluster) > 0.999 ? texts::limit_full : texts::limit_spare);
}

Status grow_goal(const Attempt& attempt, const ReadReplicaLoad& cluster) {
  if (busiest(cluster) < 1 && keeps_up(cluster)) return won(texts::grow_result);
  if (!cluster.test().under_load()) return ask_for_load(attempt);
  if (busiest(cluster) < 1) return note(texts::grow_draining);
  if (attempt.count("replicas,add-replica") == 0) return {};
  return note(texts::grow_short, {{"count", cluster.options().replicas}});
}

Status bulk_goal(const Attempt& attempt, const ReadReplicaLoad& cluster) {
  if (cluster.nodes() >= 4 && is_measured(cluster))
    return won(texts::bulk_result, {{"count", cluster.nodes()}});
  return cluster.test().under_load() ? Status{} : ask_for_load(attempt);
}

Status spike_goal(const Attempt& attempt, const ReadReplicaLoad& cluster) {
  if (busiest(cluster) > 0.999) return miss(texts::spike_too_busy);
  if (attempt.count("burst") == 0) return {};
  if (cluster.troubled_by(Trouble::storm))
    return cluster.test().elapsed() >= seconds(4) ? won(texts::spike_result)
                                                  : note(texts::spike_waiting);
  return keeps_up(cluster) ? miss(texts::spike_recovered) : Status{};
}

Status fewest_goal(const Attempt&, const ReadReplicaLoad& cluster) {
  if (busiest(cluster) > 0.95)
    return lost(texts::fewest_busy, {{"share", percent_text(busiest(cluster), 0)}});
  return cluster.nodes() > 5 ? lost(texts::fewest_many) : won(texts::fewest_result);
}

Status calm_goal(const Attempt& attempt, const ReadReplicaLoad& cluster) {
  const int changes = attempt.count("admit-*,add-replica");
  if (changes == 0) return {};
  const bool is_calm = keeps_up(cluster), admits_all = cluster.options().traffic.mean_rate >= 8000;
  const bool has_shed = attempt.count("admit-*") > 0;
  if (is_calm && admits_all) return won(has_shed ? texts::calm_result : texts::calm_result_scaled);
  if (changes >= 2 && !admits_all)
    return lost(cluster.test().trouble() == Trouble::storm ? texts::calm_limited_storm
                                                           : texts::calm_limited);
  if (!is_calm && cluster.test().elapsed() < seconds(5)) return note(texts::calm_waiting);
  if (changes < 2)
    return is_calm ? note(texts::calm_over, {{"rate", cluster.shed_rate()}})
                   : miss(texts::calm_goes_on);
  // Only the lowest limit ends the storm. At the others, waiting longer wouldn't have helped.
  if (attempt.count("admit-4000,admit-6000") > 0) return lost(texts::calm_too_little);
  return lost(has_shed ? texts::calm_too_soon : texts::calm_goes_on);
}

}  // namespace

const tasks::Story& read_replica_load_story() {
  using tasks::goal;
  static const tasks::Story story{
      .steps = {{.texts = texts::tasks::limit(),
                 .controls = "rate,measure",
                 .shows_once_won = parts(Part::forecast, Part::capacity),
                 .goal = goal<limit_goal>,
                 .solution = "measure +1500 rate=9500 +1500 rate=11000 +5000"},
                {.texts = texts::tasks::grow(),
                 .settings = "rate=15000",
                 .start = "measure +2000",
                 .controls = "replicas,measure",
                 .shows = show(Layout::cluster, Part::forecast, Part::capacity),
                 .correct = 2,
                 .goal = goal<grow_goal>,
                 .solution = "replicas=4 +1000 replicas=5 +1000 replicas=6 +9000"},
                {.texts = texts::tasks::bulk(),
                 .settings = "rate=8000&read-share=0&replicas=0",
                 .start = "measure +2000",
                 .controls = "replicas,measure",
                 .shows = show(Layout::cluster, Part::forecast),
                 .shows_once_won = parts(Part::capacity),
                 .correct = 1,
                 .goal = goal<bulk_goal>,
                 .solution = "replicas=1 +1000 replicas=2 +1000 replicas=3 +2200"},
                {.texts = texts::tasks::spike(),
                 .settings = "retries=true",
                 .start = "measure +2000",
                 .controls = "rate,burst",
                 .shows = show(Layout::cluster, Part::forecast, Part::capacity),
                 .correct = 2,
                 .goal = goal<spike_goal>,
                 .solution = "burst +5000"}},
      .puzzles = {{.texts = texts::tasks::fewest(),
                   .settings = "rate=10000&read-share=80&replicas=2",
                   .controls = "replicas,reads-go-to",
                   .shows = show(Layout::cluster, Part::readers),
                   .goal = goal<fewest_goal>,
                   .solution = "replicas=4 +600 reads-go-to=all",
                   .attack = [](const ReadReplicaLoad&) { return std::string{"measure +3000"}; },
                   .depth = 2,
                   .pace = 0ms},
                  {.texts = texts::tasks::calm(),
                   .settings = "retries=true",
                   .start = "burst +3000",
                   .controls = "admit-*,add-replica",
                   .shows = show(Layout::cluster, Part::forecast, Part::capacity, Part::admission),
                   .goal = goal<calm_goal>,
                   .solution = "admit-2000 +5000 admit-8000 +2200",
                   .budget = {"admit-*,add-replica", 2},
                   .depth = 2,
                   .pace = 6s}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .unrelated_controls = "compare-routings",
      .drawn_controls = "reads-go-to"};
  return story;
}

}  // namespace microsims
