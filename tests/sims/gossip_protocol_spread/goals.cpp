// The figure's three goals.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../task_walk.hpp"
#include "played.hpp"
#include "stage/migrations/migrate.hpp"
#include "stage/migrations/stored_link.hpp"

using namespace microsims;

namespace {

const gossip_sim::Outcome& outcome_in(const play::Figure& figure) {
  return play::model_of<Gossip>(figure.session()).outcome();
}

// The moves that a link of 0.13.0 has today.
std::string migrated_moves(std::string_view query) {
  const MigratedLink link =
      migrate("gossip-protocol-spread", phrase({query, "&link-version=0.13.0"}));
  const StoredLink stored{link.query};
  std::string moves;
  for (const StoredLink::Move& move : stored.moves())
    append(moves, {moves.empty() ? "" : " ", move.command});
  return moves;
}

}  // namespace

TEST_CASE("Spreading the news is met once the last node hears, by either button",
          "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread"};
  figure.start_goal(1);
  figure.use("start");
  figure.settle();
  CHECK(figure.has_won());
  figure.use("clear-run");
  while (outcome_in(figure).shown_informed() < 11) {
    CHECK_FALSE(figure.has_won());
    figure.use("next-round");
    figure.settle();
  }
  CHECK(figure.has_won());
  figure.use("clear-run");
  CHECK_FALSE(figure.has_won());
}

TEST_CASE("An old link's goal buttons become ordinary moves", "[gossip-protocol-spread]") {
  CHECK(migrated_moves("do=goal-spread@0,start@0,leave-goal@2") == "start");
  CHECK(migrated_moves("do=start@0,goal-spread@2,start@2") == "start clear-run start");
  CHECK(migrated_moves("loss=30&do=goal-scale@0,start@0,leave-goal@9") ==
        "goal-scale nodes=1000 loss=0 stop-at-convergence=true start "
        "nodes=12 loss=30 stop-at-convergence=false");
  CHECK(migrated_moves("nodes=200&down-node=150&loss=30&do=goal-stop@0,start@0,goal-stop@4") ==
        "goal-stop nodes=12 down-node=4 start goal-stop clear-run");
  CHECK(migrated_moves("rumor=true&do=goal-scale@0") ==
        "goal-scale nodes=1000 stop-at-convergence=true");
}

TEST_CASE("An old link warns if its run now plays out differently", "[gossip-protocol-spread]") {
  const auto warns = [](std::string_view query, std::string_view release) {
    return !migrate("gossip-protocol-spread", phrase({query, "&link-version=", release}))
                .warnings.empty();
  };
  CHECK(warns("down-node=7&do=goal-scale@0", "0.12.0"));
  CHECK_FALSE(warns("nodes=16&loss=30&do=goal-scale@0", "0.12.0"));
  CHECK_FALSE(warns("do=goal-spread@0,start@0", "0.13.0"));
  CHECK(warns("do=goal-stop@0,start@0", "0.13.0"));
  std::string pushes = "task=budget&do=start@0";
  for (int round = 1; round <= 6; ++round) pushes += ",push-round@2";
  CHECK_FALSE(warns(pushes + ",pull-round@3", "0.13.0"));
  CHECK(warns(pushes + ",push-round@3", "0.13.0"));
}
