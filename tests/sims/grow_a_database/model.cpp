#include "grow_a_database/model/model.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../keys.hpp"
#include "../narrated.hpp"
#include "grow_a_database/narrator/labels.hpp"
#include "grow_a_database/narrator/summary.hpp"
#include "grow_a_database/text_lists.hpp"

using namespace microsims;
namespace texts = grow_a_database_texts;

namespace {

void press(GrowADatabase& sim, const char* id) {
  REQUIRE_FALSE(sim.controls().press(id));
  sim.advance(6);
}

void apply(GrowADatabase& sim, const char* remedy, const char* button = "apply") {
  REQUIRE_FALSE(sim.controls().set("remedy", std::string{remedy}));
  press(sim, button);
}

bool kept(const GrowADatabase& sim) {
  return growth_sim::headline(sim).tone == Tone::good;
}

GrowADatabase challenge(const char* name) {
  GrowADatabase sim{1};
  REQUIRE_FALSE(sim.controls().set("challenge", std::string{name}));
  sim.advance(6);
  REQUIRE_FALSE(kept(sim));
  return sim;
}

}  // namespace

TEST_CASE("Grow a Database: searches overload the server until it has an index",
          "[grow-a-database]") {
  GrowADatabase sim{1};
  press(sim, "grow");
  press(sim, "grow");
  CHECK(growth_sim::headline(sim).tone == Tone::bad);
  CHECK(sim.load().shares[2] > 0.5 * sim.load().busy());
  apply(sim, "index");
  CHECK(kept(sim));
  press(sim, "grow");
  CHECK(kept(sim));
}

TEST_CASE("Grow a Database: a bigger server lasts one doubling, and an index lasts longer",
          "[grow-a-database]") {
  const play::ShowKeys keys{*find_sim("grow-a-database")};
  GrowADatabase sim{1};
  CHECK(sim.queue().length < 0.25);
  press(sim, "grow");
  press(sim, "grow");
  CHECK(sim.queue().length == 1);
  CHECK(play::narrated(sim).status_line().control == "show-hint");
  apply(sim, "cores");
  CHECK(sim.queue().refused == 0);
  press(sim, "grow");
  CHECK(sim.queue().refused > 0.5);
  press(sim, "show-hint");
  CHECK(play::narrated(sim).status_line().control == "toggle-index");
  const double cost = sim.present().gauges.cost_per_hour;
  apply(sim, "index");
  CHECK(sim.queue().length < 0.1);
  CHECK(sim.present().gauges.cost_per_hour == cost);
}

TEST_CASE("Grow a Database: a challenge warns only if it replaces what was built",
          "[grow-a-database]") {
  for (const char* id : {"next-challenge", "challenge"}) {
    GrowADatabase sim{1};
    const auto warns = [&] { return !sim.controls().find(id)->warning().empty(); };
    CHECK_FALSE(warns());
    press(sim, "grow");
    CHECK(warns());
    press(sim, "next-challenge");
    CHECK_FALSE(warns());
    apply(sim, "index");
    CHECK(warns());
  }
}

TEST_CASE("Grow a Database: a pool ends the contention on an overloaded server",
          "[grow-a-database]") {
  GrowADatabase sim{1};
  const auto for_connections = [&] {
    constexpr auto work = static_cast<std::size_t>(distributed::growth::Work::connections);
    return sim.load().shares[work] / sim.load().busy();
  };
  apply(sim, "index");
  for (int doubling = 0; doubling < 4; ++doubling) {
    CHECK(for_connections() < 0.01);
    press(sim, "grow");
  }
  CHECK(for_connections() > 0.25);
  apply(sim, "cache");
  CHECK_FALSE(kept(sim));
  apply(sim, "pool");
  CHECK(kept(sim));
}

TEST_CASE("Grow a Database: undoing a remedy restores the design", "[grow-a-database]") {
  GrowADatabase sim{1};
  const auto before = sim.database().setup();
  for (const char* remedy :
       {"index", "pool", "column", "cache", "cores", "replica", "quorum", "shards"}) {
    apply(sim, remedy);
    CHECK_FALSE(sim.database().setup() == before);
    apply(sim, remedy, "take-back");
    CHECK(sim.database().setup() == before);
  }
}

TEST_CASE("Grow a Database: a card does the same as Apply and Undo", "[grow-a-database]") {
  for (const Remedy remedy : all_remedies) {
    GrowADatabase sim{1};
    REQUIRE_FALSE(sim.controls().press("add-replica"));
    const auto before = sim.database().setup();
    REQUIRE_FALSE(sim.controls().press(control_id(remedy, false)));
    CHECK(amount_of(sim.database().setup(), remedy) > amount_of(before, remedy));
    REQUIRE_FALSE(sim.controls().press(control_id(remedy, true)));
    CHECK(sim.database().setup() == before);
  }
}

TEST_CASE("Grow a Database: the advice solves a challenge", "[grow-a-database]") {
  GrowADatabase sim = challenge("forum");
  for (int step = 0; !kept(sim) && step < 12; ++step)
    press(sim, play::narrated(sim).status_line().control.c_str());
  CHECK(kept(sim));
}

TEST_CASE("Grow a Database: every metric that is read aloud has a label", "[grow-a-database]") {
  const GrowADatabase sim{1};
  for (const Metric& metric : growth_sim::comparison(sim, sim.present()))
    CHECK_FALSE(metric.label.empty());
}

TEST_CASE("Grow a Database: each challenge has a solution, and a tempting wrong answer",
          "[grow-a-database]") {
  GrowADatabase startup = challenge("startup");
  apply(startup, "cores");  // over budget, and not enough
  CHECK_FALSE(kept(startup));
  apply(startup, "cores", "take-back");
  apply(startup, "index");
  CHECK(kept(startup));

  GrowADatabase shop = challenge("shop");
  CHECK(shop.present().gauges.p99_ms > shop.goals().p99_ms);  // as its description says
  apply(shop, "cores");  // fast, but recent writes are still at risk
  CHECK_FALSE(kept(shop));
  apply(shop, "cores", "take-back");
  apply(shop, "replica");
  apply(shop, "pool");
  CHECK(kept(shop));

  GrowADatabase cluster = challenge("cluster");
  CHECK(cluster.present().capacity >
        5 * cluster.database().demand().requests);  // as the lesson says
  apply(cluster, "quorum", "take-back");            // costs the same, and reads become stale
  CHECK_FALSE(kept(cluster));
  CHECK(growth_sim::headline(cluster).words.starts_with(texts::far_copies.view()));
  CHECK(growth_sim::headline(cluster).words.find("region") ==
        std::string::npos);  // there is only one
  apply(cluster, "quorum");
  apply(cluster, "shards", "take-back");
  CHECK(kept(cluster));

  GrowADatabase forum = challenge("forum");
  apply(forum, "replica");
  CHECK_FALSE(kept(forum));
  apply(forum, "pool");
  apply(forum, "column");
  CHECK(kept(forum));

  GrowADatabase photos = challenge("photos");
  apply(photos, "replica");  // it replays every write
  CHECK_FALSE(kept(photos));
  apply(photos, "replica", "take-back");
  apply(photos, "shards");
  CHECK_FALSE(kept(photos));  // fast, but over budget
  apply(photos, "replica", "take-back");
  apply(photos, "replica", "take-back");
  CHECK(kept(photos));

  GrowADatabase celebrity = challenge("celebrity");
  apply(celebrity, "shards");  // the hot key stays on one shard
  CHECK_FALSE(kept(celebrity));
  apply(celebrity, "shards", "take-back");
  apply(celebrity, "replica");
  CHECK_FALSE(kept(celebrity));  // over budget
  apply(celebrity, "replica", "take-back");
  apply(celebrity, "cache");
  CHECK(kept(celebrity));
}

TEST_CASE("Grow a Database: a replica takes over after a crash", "[grow-a-database]") {
  for (const bool with_replica : {false, true}) {
    GrowADatabase sim{1};
    if (with_replica) apply(sim, "replica");
    press(sim, "happen");
    CHECK(sim.present().gauges.answered_share == (with_replica ? 1 : 0));
    press(sim, "repair");
    CHECK(sim.present().gauges.answered_share == 1);
  }
}

TEST_CASE("Grow a Database: the hints lead out of every incident", "[grow-a-database]") {
  for (const Named& event : texts::events) {
    for (const int replicas : {0, 1}) {
      CAPTURE(event.id, replicas);
      GrowADatabase sim{1};
      apply(sim, "index");
      if (replicas > 0) apply(sim, "replica");
      press(sim, "grow");
      press(sim, "grow");
      REQUIRE_FALSE(sim.controls().set("event", std::string{event.id}));
      press(sim, "happen");
      for (int step = 0; !kept(sim) && step < 20; ++step)
        press(sim, play::narrated(sim).status_line().control.c_str());
      CHECK(kept(sim));
      CHECK(sim.load().busy() <= 1);
    }
  }
}

TEST_CASE("Grow a Database: the hint moves a report off a busy server, to a replica",
          "[grow-a-database]") {
  GrowADatabase sim{1};
  apply(sim, "index");
  for (int doubling = 0; doubling < 3; ++doubling) press(sim, "grow");
  REQUIRE(kept(sim));
  REQUIRE_FALSE(sim.controls().set("event", std::string{"report"}));
  press(sim, "happen");
  REQUIRE_FALSE(kept(sim));
  press(sim, "show-hint");
  CHECK(play::narrated(sim).status_line().control == "add-replica");
}

TEST_CASE("Grow a Database: the hints lead out of a random incident", "[grow-a-database]") {
  GrowADatabase sim{1};
  for (const char* remedy : {"index", "pool", "column", "cores"}) apply(sim, remedy);
  while (sim.database().demand().requests < 8000) press(sim, "grow");
  CHECK(kept(sim));  // the result stays up for a while
  CHECK_FALSE(sim.event());
  sim.advance(10);
  REQUIRE(sim.event());
  CHECK_FALSE(kept(sim));
  for (int step = 0; !kept(sim) && step < 20; ++step) {
    const StatusLine status = play::narrated(sim).status_line();
    REQUIRE_FALSE(status.control.empty());
    press(sim, status.control.c_str());
  }
  CHECK(kept(sim));
  CHECK(sim.event());  // the incident is still ongoing
  press(sim, "grow");
}

TEST_CASE("Grow a Database: a design can be saved for comparison", "[grow-a-database]") {
  GrowADatabase sim = challenge("photos");
  press(sim, "keep");
  apply(sim, "shards");
  REQUIRE(sim.kept());
  REQUIRE(sim.cheapest());
  CHECK(sim.kept()->setup.shards == 1);
  CHECK(sim.present().capacity > sim.kept()->capacity);
  CHECK(sim.cheapest()->gauges.cost_per_hour <= sim.present().gauges.cost_per_hour);
}

TEST_CASE("Grow a Database: the news reports a repair, and the risk of a cheaper design",
          "[grow-a-database]") {
  const play::ShowKeys keys{*find_sim("grow-a-database")};
  GrowADatabase sim{1};
  apply(sim, "quorum");
  REQUIRE_FALSE(sim.controls().set("by-itself", false));
  for (const char* remedy :
       {"index", "pool", "replica", "replica", "cores", "cores", "shards", "shards", "shards"})
    apply(sim, remedy);
  press(sim, "happen");
  while (!sim.controls().press("grow")) {
    CHECK(play::says(growth_sim::headline(sim).words, texts::was_repaired) ==
          (sim.database().demand().requests == 2 * GrowADatabase::Demand{}.requests));
  }
  sim.advance(6);
  CHECK(play::says(growth_sim::headline(sim).words, texts::cheaper_but_machine));
  CHECK(play::narrated(sim).status_line().control == "next-challenge");
}

TEST_CASE("Grow a Database: with quorums and one replica, a crash costs the majority",
          "[grow-a-database]") {
  GrowADatabase store{1};
  for (const char* move : {"toggle-index", "add-replica", "toggle-quorum"}) press(store, move);
  CHECK(growth_sim::crash_finding(store).view() == texts::crash_loses_majority.view());
  press(store, "add-replica");
  CHECK(store.present().survives_machine);
}
