#include "grow_a_database/model.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../keys.hpp"
#include "grow_a_database/texts.hpp"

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
  return sim.news().tone == Tone::good;
}

GrowADatabase challenge(const char* name) {
  GrowADatabase sim{1};
  REQUIRE_FALSE(sim.controls().set("challenge", std::string{name}));
  sim.advance(6);
  REQUIRE_FALSE(kept(sim));
  return sim;
}

}  // namespace

TEST_CASE("Grow a Database: without an index searching takes all, with one the shop can grow",
          "[grow-a-database]") {
  GrowADatabase sim{1};
  press(sim, "grow");
  press(sim, "grow");
  CHECK(sim.news().tone == Tone::bad);
  CHECK(sim.load().shares[2] > 0.5 * sim.load().busy());
  apply(sim, "index");
  CHECK(kept(sim));
  press(sim, "grow");
  CHECK(kept(sim));
}

TEST_CASE("Grow a Database: money shortens the line for one doubling, an index for free",
          "[grow-a-database]") {
  const play::ShowKeys keys{*find_sim("grow-a-database")};
  GrowADatabase sim{1};
  CHECK(sim.line().length < 0.25);
  press(sim, "grow");
  press(sim, "grow");
  CHECK(sim.line().length == 1);
  CHECK(play::says(sim.hint().news, texts::try_money));
  apply(sim, "cores");
  CHECK(sim.line().refused == 0);
  press(sim, "grow");
  CHECK(sim.line().refused > 0.5);
  CHECK(play::says(sim.hint().news, texts::money_failed));
  const double cost = sim.present().gauges.cost_per_hour;
  apply(sim, "index");
  CHECK(sim.line().length < 0.1);
  CHECK(sim.present().gauges.cost_per_hour == cost);
  CHECK(play::says(sim.hint().news, texts::index_helped));
  CHECK((sim.hint().ending && sim.hint().control.empty()));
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

TEST_CASE("Grow a Database: connections harm only a full machine, and a pool ends that",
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
  CHECK(for_connections() > 0.25);  // as the guide says
  apply(sim, "cache");
  CHECK_FALSE(kept(sim));
  apply(sim, "pool");
  CHECK(kept(sim));
}

TEST_CASE("Grow a Database: a remedy that is taken back leaves the machines as they were",
          "[grow-a-database]") {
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

TEST_CASE("Grow a Database: each challenge has a solution, and a wrong one that looks right",
          "[grow-a-database]") {
  GrowADatabase startup = challenge("startup");
  apply(startup, "cores");  // dear, and not enough
  CHECK_FALSE(kept(startup));
  apply(startup, "cores", "take-back");
  apply(startup, "index");
  CHECK(kept(startup));

  GrowADatabase shop = challenge("shop");
  CHECK(shop.present().gauges.p99_ms > shop.goals().p99_ms);  // as its story says
  apply(shop, "cores");  // fast, but nothing keeps the last writes
  CHECK_FALSE(kept(shop));
  apply(shop, "cores", "take-back");
  apply(shop, "replica");
  apply(shop, "pool");
  CHECK(kept(shop));

  GrowADatabase cluster = challenge("cluster");
  CHECK(cluster.present().bears > 5 * cluster.database().demand().requests);  // as the lesson says
  apply(cluster, "quorum", "take-back");  // costs the same, and customers see old values
  CHECK_FALSE(kept(cluster));
  CHECK(cluster.news().words.starts_with(texts::far_copies.view()));
  CHECK(cluster.news().words.find("region") == std::string::npos);  // there is but one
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
  apply(photos, "replica");  // it repeats all writes
  CHECK_FALSE(kept(photos));
  apply(photos, "replica", "take-back");
  apply(photos, "shards");
  CHECK_FALSE(kept(photos));  // fast, and too dear
  apply(photos, "replica", "take-back");
  apply(photos, "replica", "take-back");
  CHECK(kept(photos));

  GrowADatabase celebrity = challenge("celebrity");
  apply(celebrity, "shards");  // the row that everybody wants stays on one of them
  CHECK_FALSE(kept(celebrity));
  apply(celebrity, "shards", "take-back");
  apply(celebrity, "replica");
  CHECK_FALSE(kept(celebrity));  // too dear
  apply(celebrity, "replica", "take-back");
  apply(celebrity, "cache");
  CHECK(kept(celebrity));
}

TEST_CASE("Grow a Database: a machine dies, and a replica answers", "[grow-a-database]") {
  for (const bool with_replica : {false, true}) {
    GrowADatabase sim{1};
    if (with_replica) apply(sim, "replica");
    press(sim, "happen");
    CHECK(sim.present().gauges.answered_share == (with_replica ? 1 : 0));
    press(sim, "repair");
    CHECK(sim.present().gauges.answered_share == 1);
  }
}

TEST_CASE("Grow a Database: a large shop is not spared, and what helps can be tried at once",
          "[grow-a-database]") {
  GrowADatabase sim{1};
  for (const char* remedy : {"index", "pool", "column", "cores"}) apply(sim, remedy);
  while (sim.database().demand().requests < 8000) press(sim, "grow");
  CHECK(kept(sim));  // the result stands a while
  CHECK_FALSE(sim.event());
  sim.advance(10);
  REQUIRE(sim.event());
  CHECK_FALSE(kept(sim));
  for (int step = 0; !kept(sim) && step < 20; ++step) {
    const Hint hint = sim.hint();
    REQUIRE_FALSE(hint.control.empty());
    if (hint.control == "remedy") {
      REQUIRE_FALSE(sim.controls().set("remedy", hint.value.value_or(std::string{"replica"})));
    } else {
      press(sim, hint.control.c_str());
    }
  }
  CHECK(kept(sim));
  CHECK(sim.event());  // it still goes on
  press(sim, "grow");
}

TEST_CASE("Grow a Database: a solution is kept beside the next one", "[grow-a-database]") {
  GrowADatabase sim = challenge("photos");
  press(sim, "keep");
  apply(sim, "shards");
  REQUIRE(sim.kept());
  REQUIRE(sim.cheapest());
  CHECK(sim.kept()->setup.shards == 1);
  CHECK(sim.present().bears > sim.kept()->bears);
  CHECK(sim.cheapest()->gauges.cost_per_hour <= sim.present().gauges.cost_per_hour);
}

TEST_CASE("Grow a Database: it says what is of no use, what is repaired, and what less money risks",
          "[grow-a-database]") {
  const play::ShowKeys keys{*find_sim("grow-a-database")};
  GrowADatabase sim{1};
  apply(sim, "quorum");
  CHECK(play::says(sim.remedy_words(), texts::quorum_of_one));
  REQUIRE_FALSE(sim.controls().set("by-itself", false));
  for (const char* remedy :
       {"index", "pool", "replica", "replica", "cores", "cores", "shards", "shards", "shards"})
    apply(sim, remedy);
  press(sim, "happen");
  CHECK(play::says(sim.hint().words, texts::repaired_first));
  while (!sim.controls().press("grow")) {
    CHECK(play::says(sim.news().words, texts::was_repaired) ==
          (sim.database().demand().requests == 2 * GrowADatabase::Demand{}.requests));
  }
  sim.advance(6);
  CHECK(play::says(sim.news().words, texts::cheaper_but_machine));
  CHECK(sim.hint().control == "next-challenge");
}
