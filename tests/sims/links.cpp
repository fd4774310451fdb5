// The links that the sims write. tests/golden/links opens stored ones.

#include <catch2/catch_test_macros.hpp>

#include "play.hpp"
#include "stage/session/link.hpp"

using namespace microsims;

TEST_CASE("A link to settings opens whole, also where one setting depends on a later one",
          "[links][cross-sim]") {
  const Sim& sim = *find_sim("coordination-service");
  const auto session = play::open(sim, "?servers=5&do=server-2=false@0,server-5=false@0");
  const auto linked = play::open(sim, settings_query(*session));
  CHECK(play::state(linked->model()) == play::state(session->model()));
  CHECK_FALSE(linked->find("server-5")->flag());
}
