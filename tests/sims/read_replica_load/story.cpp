// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>

#include "../narrated.hpp"
#include "../stage/draw/paper.hpp"
#include "../task_walk.hpp"
#include "read_replica_load/experiments.hpp"
#include "read_replica_load/model/model.hpp"
#include "read_replica_load/texts.hpp"
#include "stage/text/figures.hpp"

using namespace microsims;
namespace texts = read_replica_load_texts;
using Catch::Matchers::WithinAbs;
using Catch::Matchers::WithinRel;

TEST_CASE("Read Replicas: each task describes what the learner did", "[read-replica-load]") {
  constexpr std::string_view sim = "read-replica-load";
  play::check_outcomes(sim,
                       {{"limit", "rate=9000 measure +5000", texts::limit_spare},
                        {"limit", "rate=10000 measure +5000", texts::limit_full},
                        {"limit", "rate=11000 measure +5000", texts::limit_result},
                        {"grow", "add-replica add-replica +9000", texts::grow_short},
                        {"grow",
                         "+70000 add-replica add-replica add-replica +9000",
                         texts::grow_result,
                         {texts::grow_answer_2}},
                        {"bulk",
                         "add-replica add-replica add-replica +3000",
                         texts::bulk_result,
                         {fill(texts::repeats_all, {{"rate", 4000}}), texts::stamp_leader}},
                        {"spike", "burst +5000", texts::spike_result, {texts::stamp_storm}},
                        {"limit", "rate=11000", texts::not_measured},
                        {"limit", "rate=10500 measure +9000", texts::limit_result},
                        {"grow", "+70000 replicas=6", texts::not_measured, {texts::measure}},
                        {"spike", "rate=2000 burst +5000", texts::spike_recovered},
                        {"spike", "rate=11000 burst +5000", texts::spike_too_busy},
                        {"calm", "admit-4000 +100 admit-6000", texts::calm_limited_storm},
                        {"calm", "add-replica +6000", texts::calm_goes_on},
                        {"calm", "admit-4000 +6000", texts::calm_goes_on},
                        {"calm", "admit-4000 +60000", texts::calm_goes_on},
                        {"calm", "admit-4000 +60000 admit-8000 +6000", texts::calm_too_little},
                        {"calm", "admit-6000 +100 admit-8000 +6000", texts::calm_too_little},
                        {"calm", "add-replica +1000", texts::calm_waiting},
                        {"calm", "admit-2000 +6000", texts::calm_over, {percent_text(0.75, 0)}},
                        {"calm", "admit-2000 +6000 admit-6000 +3000", texts::calm_limited},
                        {"calm", "add-replica +400 admit-4000 +8000", texts::calm_limited},
                        {"calm", "add-replica +500 add-replica +6000", texts::calm_goes_on},
                        {"calm", "add-replica add-replica +9000", texts::calm_result_scaled},
                        {"calm", "admit-2000 +100 admit-8000 +6000", texts::calm_too_soon}});
  CHECK(play::correct_answer(sim, "grow") == texts::grow_answer_2);
  CHECK(play::correct_answer(sim, "bulk").view() == "4,000");
  CHECK(play::correct_answer(sim, "spike") == texts::spike_answer_2);
  const ReadReplicaLoad cluster{1};
  CHECK_THAT(cluster.peak_rate(3), WithinAbs(10'000, 1e-6));
  CHECK_THAT(cluster.peak_rate(6), WithinRel(1.6 * cluster.peak_rate(3)));
}

TEST_CASE("Before a load runs, a node shows its expected load, unless a task asks for it",
          "[read-replica-load]") {
  Session session{*find_sim("read-replica-load"), 1};
  play::open_task(session, "limit");
  CHECK_FALSE(play::scene_shows(session, "%"));
  session.navigator().play_freely();
  CHECK(play::scene_shows(session, percent_text(0.8, 0)));
  play::open_task(session, "fewest");
  CHECK(play::scene_shows(session, texts::load_unknown));
  CHECK_FALSE(play::scene_shows(session, "%"));
}

TEST_CASE("Replicas aren't charged with writes that the leader rejects", "[read-replica-load]") {
  Session session{*find_sim("read-replica-load"), 1};
  session.navigator().play_freely();
  const auto check_after = [&](std::string_view script, Text heading, int rate) {
    play::moves(session, script);
    const auto& model = play::model_of<ReadReplicaLoad>(session);
    REQUIRE_FALSE(model.diagnosis().empty());
    for (const std::string& words :
         {fill(heading, {{"rate", rate}}), std::string{model.diagnosis()}}) {
      INFO(words);
      CHECK(play::scene_shows(session, words));
      CHECK(play::narrated(model).describe().find(words) != std::string::npos);
    }
  };
  check_after("rate=18500 read-share=25 measure +2000", texts::load_of_leader, 13'875);
  check_after("rate=20000 read-share=75 +2000", texts::load_of_each, 4000 + 5000);
  check_after("reads-go-to=all +2000", texts::load_of_leader, 5000 + 3750);
}

TEST_CASE("The queues show the timeout only if clients have one", "[read-replica-load]") {
  Session session{*find_sim("read-replica-load"), 1};
  CHECK_FALSE(play::scene_shows(session, texts::timeout, {1000, 560}));
  play::open_task(session, "spike");
  CHECK(play::scene_shows(session, texts::timeout, {1000, 560}));
  CHECK(play::model_of<ReadReplicaLoad>(session).served_in_time(1) == 200);
}

TEST_CASE("A failed design shows its capacity", "[read-replica-load]") {
  Session session{*find_sim("read-replica-load"), 1};
  play::open_task(session, "fewest");
  const std::string capacity =
      localize_number(number_text(play::model_of<ReadReplicaLoad>(session).peak_rate(2), 0));
  CHECK_FALSE(play::scene_shows(session, capacity));
  CHECK(play::attack(session) == texts::fewest_busy);
  CHECK(play::scene_shows(session, capacity));
}

TEST_CASE("With too many writes, replicas still serve reads beyond the error-free capacity",
          "[read-replica-load]") {
  Session session{*find_sim("read-replica-load"), 1};
  session.navigator().play_freely();
  play::moves(session, "rate=15500 read-share=40 replicas=6 measure +6000");
  const auto& model = play::model_of<ReadReplicaLoad>(session);
  const auto second = model.recent().second.value_or(ReadReplicaLoad::Recent::Second{});
  CHECK(second.throughput > model.peak_rate(6));
  CHECK(second.errors > 0.3);
  CHECK(play::narrated(model).status_line().news.starts_with(
      fill(texts::writes_fill, {{"writes", 9300}})));
  CHECK(play::narrated(model).status_line().news.ends_with(texts::throttled.view()));
  CHECK(play::scene_shows(session, texts::stamp_throttled));
}

TEST_CASE("The scene's errors and throughput are those of the last second", "[read-replica-load]") {
  ReadReplicaLoad model{1};
  play::set(model, "rate", "10500");  // the queues take a few seconds to overflow
  play::press_and_wait(model, "measure", 0.5);
  CHECK_FALSE(model.recent().second);
  model.advance(5.5);
  const auto metrics = model.displayed_metrics();
  CHECK(model.recent().second->errors > *find_metric(metrics, "failedShare").value + 0.005);
  CHECK_THAT(model.recent().second->throughput,
             WithinRel(double{model.test().seconds().back().answers}, 0.01));
}

TEST_CASE("The capacity chart shows every cluster size from the start", "[read-replica-load]") {
  ReadReplicaLoad model{1};
  play::set(model, "read-share", "50");  // four-digit labels fit in the test font
  const auto shows_capacity = [&](int replicas) {
    Paper paper{700, 200};
    Canvas canvas = paper.canvas();
    replica_experiments::draw_scaling(canvas, {0, 0, 700, 200}, model);
    const auto& areas = canvas.occupied_areas();
    return std::any_of(areas.begin(), areas.end(), [&](const auto& area) {
      return area.words == localize_number(number_text(model.peak_rate(replicas), 0));
    });
  };
  CHECK(shows_capacity(2));
  CHECK(shows_capacity(6));
}

TEST_CASE("A retry storm fails at most every request, and has no latency to show",
          "[read-replica-load]") {
  ReadReplicaLoad model{1};
  play::set(model, "rate", "20000");
  play::set(model, "reads-go-to", "all");
  play::set(model, "retries", "true");
  play::press_and_wait(model, "burst", play::long_enough);
  REQUIRE(model.test().tally().answered() == 0);
  const auto metrics = model.displayed_metrics();
  CHECK(find_metric(metrics, "failedShare").value == 1.0);
  CHECK_FALSE(find_metric(metrics, "meanLatencyMs").value);
  CHECK_FALSE(find_metric(metrics, "p99LatencyMs").value);
}

TEST_CASE("An overload isn't reported once the settings have ended it", "[read-replica-load]") {
  ReadReplicaLoad model{1};
  play::set(model, "replicas", "0");
  play::press_and_wait(model, "measure", 3);
  REQUIRE(model.troubled_by(ReadReplicaLoad::Trouble::refusing));
  play::set(model, "replicas", "6");
  play::set(model, "read-share", "100");
  model.advance(0.5);
  play::set(model, "rate", "20000");
  model.advance(0.25);
  REQUIRE(model.test().tally().refused == 0);
  CHECK_FALSE(model.troubled_by(ReadReplicaLoad::Trouble::refusing));
  CHECK(play::narrated(model).status_line().id != std::string_view{"overloaded"});
}

TEST_CASE("A queue shows its mix of reads and writes", "[read-replica-load]") {
  ReadReplicaLoad model{1};
  play::set(model, "rate", "12000");
  play::press_and_wait(model, "measure", 3);
  CHECK(model.queued_read_share(0) == 0);
  CHECK_THAT(model.queued_read_share(1), WithinAbs(0.7, 0.06));
  play::set(model, "read-share", "28");
  play::set(model, "replicas", "0");
  CHECK_FALSE(model.recent().second);  // it measured another cluster
  model.advance(3);
  CHECK_THAT(model.queued_read_share(0), WithinAbs(0.28, 0.03));
}

TEST_CASE("A storm is never stamped over empty queues", "[read-replica-load]") {
  for (const char* routing : {"random", "one-queue"}) {
    INFO(routing);
    ReadReplicaLoad model{1};
    play::set(model, "routing", routing);
    play::set(model, "replicas", "2");
    play::set(model, "retries", "true");
    play::press_and_wait(model, "burst", 3);
    CHECK(model.diagnosis() == texts::stamp_storm);
    CHECK(model.queue(1).requests > model.served_in_time(1));
    const std::string shared =
        fill(texts::shared_queue_length, {{"line", model.test().database().waiting()}});
    CHECK((play::narrated(model).describe().find(shared) != std::string::npos) ==
          (routing == std::string_view{"one-queue"}));
    play::set(model, "rate", "500");
    model.advance(0.9);
    REQUIRE(model.queue(1).all() < 10);
    CHECK(model.diagnosis().empty());
  }
}

TEST_CASE("A full shared queue is diagnosed like separate ones", "[read-replica-load]") {
  for (const char* routing : {"random", "one-queue"}) {
    INFO(routing);
    ReadReplicaLoad model{1};
    play::set(model, "routing", routing);
    play::set(model, "rate", "16000");
    play::press_and_wait(model, "measure", 3);
    CHECK(model.is_saturated(1));
    CHECK(model.diagnosis() == texts::stamp_replicas);
  }
}
