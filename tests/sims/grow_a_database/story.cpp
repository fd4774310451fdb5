// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include <catch2/catch_test_macros.hpp>

#include "../narrated.hpp"
#include "../task_walk.hpp"
#include "grow_a_database/model/design_map.hpp"
#include "grow_a_database/model/model.hpp"
#include "grow_a_database/narrator/labels.hpp"
#include "grow_a_database/narrator/summary.hpp"
#include "grow_a_database/texts.hpp"

using namespace microsims;
namespace texts = grow_a_database_texts;

TEST_CASE("Grow a Database: each task describes what the learner did", "[grow-a-database]") {
  constexpr std::string_view sim = "grow-a-database";
  const std::string leaving = fill(texts::turned_away, {{"share", percent_text(0.37, 0)}});
  play::check_outcomes(
      sim,
      {{"overload", "grow ...", texts::overload_fine},
       // The same load turns the same share away, however the run got there.
       {"overload", "grow ... grow ...", texts::overload_result, {leaving, texts::queue_full}},
       {"scans", "", {}, {leaving}},
       {"scans", "add-cores ...", texts::scans_for_now},
       {"scans", "add-cores grow ...", texts::scans_behind},
       {"scans", "add-cores add-cores add-cores add-cores grow ...", texts::scans_costly},
       {"scans", "toggle-index grow ...", texts::scans_result},
       {"scans", "toggle-index grow", texts::watch_change},
       {"tune", "toggle-pool ...", texts::tune_pool},
       {"tune", "toggle-pool toggle-column ...", texts::tune_column},
       {"tune", "toggle-pool toggle-column toggle-cache ...", texts::tune_too_many},
       {"tune", "toggle-column toggle-cache ...", texts::tune_cache},
       {"tune", "toggle-cache toggle-pool ...", texts::tune_result},
       {"tune", "", {}, {texts::benefit_cache, texts::benefit_pool}},
       {"tune", "toggle-cache toggle-column toggle-column", texts::tune_cache},
       {"tune", "toggle-cache", texts::tune_cache},
       {"replica", "", {}, {percent_text(1.08, 0), texts::queue_growing}},
       {"replica", "add-replica ...", texts::replica_one, {percent_text(0.93, 0)}},
       {"replica", "add-replica add-replica ...", texts::replica_result, {texts::cause_replayed}},
       {"shard", "add-replica add-replica ...", texts::shard_replicas},
       {"shard", "remove-replica ...", texts::shard_behind},
       // Servers that are too many to label still have a row for each shard.
       {"likes",
        "add-shards ...",
        texts::likes_missed,
        {fill(texts::shard_initial, {{"shard", 1}}), fill(texts::shard_initial, {{"shard", 2}})}},
       {"shard", "add-shards add-shards ...", texts::shard_too_many},
       {"forum", "add-replica toggle-pool", texts::forum_ready},
       {"forum", "add-replica toggle-pool toggle-cache", texts::forum_too_many},
       {"likes", "add-replica add-replica add-replica", texts::last_change},
       {"likes", "add-shards remove-replica toggle-cache ...", texts::likes_costly},
       {"likes", "remove-replica remove-replica remove-replica ...", texts::likes_no_copy},
       {"likes", "remove-replica remove-replica add-cores ...", texts::likes_replayed},
       {"likes", "remove-cores remove-replica add-shards ...", texts::likes_small}});
  CHECK(play::correct_answer(sim, "scans") == texts::scans_answer_2);
  CHECK(play::correct_answer(sim, "replica") == texts::replica_answer_2);
}

TEST_CASE("The forum needs both a copy of its posts and spare capacity", "[grow-a-database]") {
  for (const auto& [design, sentence] :
       {std::pair{"toggle-cache toggle-pool", texts::forum_no_copy},
        {"add-replica add-replica", texts::forum_overloaded},
        {"add-replica toggle-column", texts::forum_overloaded},
        {"toggle-cache add-replica", texts::forum_result}}) {
    INFO(design);
    Session session{*find_sim("grow-a-database"), 1};
    play::open_task(session, "forum");
    play::moves(session, design);
    CHECK(play::attack(session) == sentence);
    // The simulated requests agree with the formula that the verdict uses.
    const auto& model = play::model_of<GrowADatabase>(session);
    CHECK((model.present().gauges.p99_ms <= model.goals().p99_ms && model.queue().refused == 0) ==
          (sentence == texts::forum_result));
  }
}

TEST_CASE("After a failed test, the forum's remedies can be swapped", "[grow-a-database]") {
  Session session{*find_sim("grow-a-database"), 1};
  play::open_task(session, "forum");
  play::moves(session, "toggle-cache toggle-pool");
  CHECK(play::attack(session) == texts::forum_no_copy);
  play::moves(session, "toggle-pool add-replica add-replica");
  CHECK(play::attack(session) == texts::forum_too_many);
  play::moves(session, "remove-replica");
  CHECK(play::attack(session) == texts::forum_result);
}

TEST_CASE("The crashed leader keeps its place, and the survivor's load is announced",
          "[grow-a-database]") {
  Session session{*find_sim("grow-a-database"), 1};
  const auto height_of = [&](Text words) {
    for (const auto& area : taken_in_scene(session, {1000, 560})) {
      if (area.words == words.view()) return area.box.y;
    }
    FAIL("the scene lacks " << words);
    return 0.f;
  };
  play::open_task(session, "forum");
  play::moves(session, "toggle-cache add-replica ...");
  const auto& model = play::model_of<GrowADatabase>(session);
  CHECK(growth_sim::crash_finding(model) == texts::survives_machine);
  const float replica = height_of(texts::replica_role);
  play::attack(session);
  CHECK(height_of(texts::leader) == replica);
  CHECK(height_of(texts::leader_initial) < replica);
  CHECK(model.server_load(1) > model.load().busy());
  CHECK(play::scene_shows(session, growth_sim::cpu_demand_text(model)));
  CHECK(play::narrated(model).describe().find(growth_sim::cpu_demand_text(model)) !=
        std::string::npos);
}

TEST_CASE("Buying enough cores meets the goal of keeping up", "[grow-a-database]") {
  Session session{*find_sim("grow-a-database"), 1};
  play::open_task(session, "scans");
  play::moves(session, "add-cores add-cores add-cores add-cores grow ...");
  CHECK(session.tasks().status().kind == tasks::Status::Kind::won);
}

TEST_CASE("A chip that removes a remedy doesn't promise its benefit", "[grow-a-database]") {
  Session session{*find_sim("grow-a-database"), 1};
  play::open_task(session, "tune");
  CHECK(play::scene_shows(session, texts::benefit_column));
  play::moves(session, "toggle-column");
  CHECK(play::scene_shows(session, texts::remove_column));
  CHECK_FALSE(play::scene_shows(session, texts::benefit_column));
}

TEST_CASE("Outgrowing the largest server ends the attempt", "[grow-a-database]") {
  Session session{*find_sim("grow-a-database"), 1};
  play::open_task(session, "scans");
  play::moves(session, "grow grow grow grow grow toggle-index add-cores add-cores add-cores");
  CHECK(session.tasks().status().kind == tasks::Status::Kind::miss);
  play::moves(session, "add-cores");
  CHECK(session.tasks().status().kind == tasks::Status::Kind::lost);
}

TEST_CASE("A replica that is added after the last copy went down comes from the backup",
          "[grow-a-database]") {
  for (const auto& [script, is_restored] :
       {std::pair{"happen ... add-replica ...", true},
        {"add-replica happen ...", false},
        {"add-replica ... happen ... remove-replica add-replica ...", true},
        {"add-replica event=region happen ... toggle-region ...", true},
        {"happen ... repair add-replica ... happen ...", false}}) {
    INFO(script);
    Session session{*find_sim("grow-a-database"), 1};
    session.navigator().play_freely();
    play::moves(session, script);
    const std::string status = play::narrated(session).status_line().news;
    CHECK((status.find(texts::restored.view()) != std::string::npos) == is_restored);
    if (!is_restored) CHECK(play::model_of<GrowADatabase>(session).lost_seconds() < 1);
  }
}

TEST_CASE("Quorums without a replica are said to change nothing", "[grow-a-database]") {
  Session session{*find_sim("grow-a-database"), 1};
  session.navigator().play_freely();
  play::moves(session, "grow grow toggle-quorum ...");
  CHECK(play::narrated(session).status_line().news.ends_with(texts::lone_quorum.view()));
  play::moves(session, "add-replica ...");
  CHECK_FALSE(play::narrated(session).status_line().news.ends_with(texts::lone_quorum.view()));
}

TEST_CASE("A design that serves its traffic has the capacity for it, whatever else it misses",
          "[grow-a-database]") {
  Session session{*find_sim("grow-a-database"), 1};
  play::moves(session, "challenge=forum add-replica toggle-column ...");
  play::press(session, "toggle-region");
  REQUIRE_FALSE(session.advance(10));
  const auto& model = play::model_of<GrowADatabase>(session);
  REQUIRE(growth_sim::headline(model).tone == Tone::bad);
  REQUIRE(model.present().gauges.answered_share == 1);
  CHECK(model.present().capacity >= model.database().demand().requests);
  CHECK(model.present().capacity < 2 * model.database().demand().requests);
}

TEST_CASE("The scene shows the price of a server and the total cost", "[grow-a-database]") {
  Session session{*find_sim("grow-a-database"), 1};
  session.navigator().play_freely();
  play::set(session, "challenge", "forum");
  REQUIRE_FALSE(session.advance(4));
  CHECK(play::scene_shows(session, growth_sim::hourly_cost_text(0.33)));
  CHECK(play::scene_shows(
      session, fill(texts::fleet_price, {{"cost", growth_sim::hourly_cost_text(0.33)}})));
  play::press(session, "add-replica");
  REQUIRE_FALSE(session.advance(4));
  CHECK(play::scene_shows(session, growth_sim::hourly_cost_text(0.65)));
}

TEST_CASE("With a target for data loss, one server is enough only for a read-only workload",
          "[grow-a-database]") {
  const DesignMap map = map_designs({15000, 0.8, 40e6}, {10, 0.999, 0.1, 1}, {});
  for (int row = 0; row < map.rows; ++row) {
    CHECK((map.kinds[row][0] == DesignMap::one) == (row == 0));
  }
  CHECK(map.write_shares[0] == 0);
}

TEST_CASE("The map's ring marks the design that the first experiment calls cheapest",
          "[grow-a-database]") {
  for (const char* challenge : {"startup", "shop", "cluster", "forum", "photos", "celebrity"}) {
    INFO(challenge);
    Session session{*find_sim("grow-a-database"), 1};
    play::set(session, "challenge", challenge);
    REQUIRE_FALSE(session.advance(4));
    const auto& model = play::model_of<GrowADatabase>(session);
    const auto& demand = model.database().demand();
    const DesignMap map = map_designs(demand, model.goals(), model.costs());
    CHECK(map.requests[map.own_column] == demand.requests);
    CHECK(map.write_shares[map.own_row] == demand.write_share);
    REQUIRE(model.cheapest());
    const auto setup = model.cheapest().value_or(GrowADatabase::Solution{}).setup;
    CHECK(map.kinds[map.own_row][map.own_column] == (setup.shards > 1     ? DesignMap::shards
                                                     : setup.replicas > 0 ? DesignMap::replicas
                                                                          : DesignMap::one));
  }
}
