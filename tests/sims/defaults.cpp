// Sim::defaults, and what links write so that it cannot change them. tests/golden/links plays stored ones.

#include <catch2/catch_test_macros.hpp>

#include "play.hpp"
#include "stage/session/link.hpp"
#include "tested_sims.hpp"

using namespace microsims;

TEST_CASE("Each default names a control and a value that it takes", "[all-sims][defaults]") {
  for (const Sim* sim : tested_sims()) {
    const auto given = play::open(*sim, phrase({"link-version=2&", sim->defaults}));
    for (std::string_view rest = sim->defaults; !rest.empty();) {
      std::string_view member = take_until(rest, '&');
      INFO(sim->id << " has the default " << member);
      CHECK(given->model().controls().find(take_until(member, '=')));
    }
  }
}

TEST_CASE("A default acts like a parameter, and a link keeps it", "[defaults][cross-sim]") {
  Sim before = *find_sim("consistency-levels"), after = before;
  before.defaults = "lag=200";
  after.defaults = "lag=300&level=strong";
  const auto session = play::open(before, "?node=2&is=9");
  for (const char* button : {"reset", "write"}) play::press(*session, button);
  CHECK_FALSE(session->set("is-not", "causal"));
  (void)session->advance(play::long_enough);
  std::string query;
  REQUIRE_FALSE(moment_query(*session, query));
  for (const char* setting : {"node=2&", "level=eventual&", "client=a&", "lag=200&"})
    CHECK(query.find(setting) != query.npos);
  CHECK(query.find("&is=eventual&is-not=linearizable&") != query.npos);
  CHECK(query.find("&link-version=2&seed=1&do=write@0,is-not=causal@0&") != query.npos);
  CHECK(play::all_of(play::narrated(*play::open(after, query))) ==
        play::all_of(play::narrated(*session)));
  CHECK(play::open(after, "?at=0")->find("lag")->number() == 100);
  CHECK(play::open(after, "?node=2")->find("lag")->number() == 300);
}

TEST_CASE("A link to settings opens whole, also where one setting depends on a later one",
          "[defaults][cross-sim]") {
  const Sim& sim = *find_sim("coordination-service");
  const auto session = play::open(sim, "?servers=5&do=server-2=false@0,server-5=false@0");
  const auto linked = play::open(sim, settings_query(*session));
  CHECK(play::state(linked->model()) == play::state(session->model()));
  CHECK_FALSE(linked->find("server-5")->flag());
}
