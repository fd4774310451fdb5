// The figure's three goals.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../task_walk.hpp"
#include "played.hpp"
#include "stage/migrations/migrate.hpp"

using namespace microsims;

namespace {

// What a reader may have been doing when they start a goal.
constexpr const char* earlier_play[] = {"threshold=8", "start,next-round,next-round,crash-1",
                                        "nodes=200,exchange=pull,loss=50,down-node=150,start",
                                        "rumor=true,start", "goal-scale,fanout=4,start"};

const gossip_sim::Outcome& outcome_in(const play::Figure& figure) {
  return play::model_of<Gossip>(figure.session()).outcome();
}

// Returns what the goal's card says afterward.
std::string run_with(play::Figure& figure, int fanout) {
  figure.use(phrase({"fanout=", fanout, ",start"}));
  figure.settle();
  return figure.goals().status.sentence;
}

// Uses the keyboard's targets, for as long as there are crashes left.
void crash_informed_nodes(play::Figure& figure) {
  for (std::uint32_t node = 0;
       node < outcome_in(figure).settings.nodes && outcome_in(figure).crashes_left() > 0; ++node) {
    if (outcome_in(figure).knows(node)) figure.tap(gossip_sim::crash_id(node));
  }
}

}  // namespace

TEST_CASE("Spreading the news is met once the last node hears, by either button",
          "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread"};
  figure.start_goal(1);
  run_with(figure, 2);
  CHECK(figure.has_won());
  figure.start_goal(1);
  while (outcome_in(figure).shown_informed() < 11) {
    CHECK_FALSE(figure.has_won());
    figure.use("next-round");
    figure.settle();
  }
  CHECK(figure.has_won());
  figure.use("clear-run");
  CHECK_FALSE(figure.has_won());
}

TEST_CASE("On 1,000 nodes, fanout 2 is too slow, 4 sends too much, and 3 meets the goal",
          "[gossip-protocol-spread]") {
  for (const char* moves : earlier_play) {
    play::Figure figure{"gossip-protocol-spread"};
    figure.use(moves);
    figure.start_goal(2);
    CHECK_THAT(run_with(figure, 2), HasSentence(texts::goal_scale_slow));
    const std::string verdict = run_with(figure, 4);
    const std::size_t peak = 4 * std::size_t{outcome_in(figure).informed_before()};
    CHECK_THAT(verdict, HasSentence(texts::goal_scale_busy, {{"peak", peak}}));
    CHECK_THAT(figure.said(), HasSentence(texts::converged, {{"peak", peak}}));
    CHECK(figure.shows(fill(texts::spent, {{"used", peak}, {"most", 3000}})));
    run_with(figure, 3);
    CHECK(figure.has_won());
    figure.use("fanout=1");
    CHECK(figure.has_won());
    figure.use("start");
    CHECK_FALSE(figure.has_won());
  }
}

TEST_CASE("A high fanout early and a low one late also meets the deadline",
          "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread"};
  figure.start_goal(2);
  figure.use("fanout=4,next-round");
  while (outcome_in(figure).spread.informed() < 750) figure.use("next-round");
  run_with(figure, 2);
  CHECK(figure.has_won());
}

TEST_CASE("With fanout 1 the news can always be stopped, and with 4 never",
          "[gossip-protocol-spread]") {
  int seed = 0;
  for (const char* moves : earlier_play) {
    play::Figure figure{"gossip-protocol-spread", phrase({"?seed=", ++seed})};
    figure.use(moves);
    figure.use("goal-spread,loss=0");
    figure.start_goal(3);
    run_with(figure, 4);
    const std::uint32_t knew = outcome_in(figure).shown_informed();
    CHECK_THAT(figure.goals().status.sentence,
               HasSentence(texts::goal_stop_outnumbered, {{"count", knew}}));
    CHECK_THAT(figure.said(), !HasSentence(texts::your_turn));

    run_with(figure, 1);
    crash_informed_nodes(figure);
    CHECK(figure.has_won());

    // The source has turned green, but it still knows.
    run_with(figure, 1);
    const std::uint32_t source = outcome_in(figure).source;
    for (std::uint32_t node = 0; node < 12; ++node) {
      if (node != source && outcome_in(figure).knows(node)) figure.tap(gossip_sim::crash_id(node));
    }
    figure.use("start");
    figure.settle();
    CHECK(figure.goals().status.sentence ==
          gossip_sim::about_node(texts::goal_stop_survivor, source));
  }
}

TEST_CASE("After a change of fanout at the reader's turn, Start Gossip begins another attempt",
          "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread"};
  figure.start_goal(3);
  run_with(figure, 2);
  figure.use("fanout=1");
  CHECK(figure.said() == texts::applies_next.view());
  run_with(figure, 1);
  CHECK(outcome_in(figure).spread.history() == gossip_sim::History{1, 2, 4});
}

TEST_CASE("Next Round also gives the news its head start", "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread", "?fanout=1&auto=false"};
  figure.start_goal(3);
  figure.use("next-round,next-round,next-round");
  figure.settle();
  crash_informed_nodes(figure);
  CHECK(figure.has_won());
}

TEST_CASE("A goal keeps the settings that it can be played with, and returns the rest afterward",
          "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread", "?nodes=20&loss=30&down-node=17&round-time=3"};
  const gossip_sim::Settings& settings = outcome_in(figure).settings;
  const auto options = settings.options();
  figure.use("goal-scale");
  CHECK(figure.said() == fill(texts::goal_scale_begun, {{"nodes", 1000}}));
  CHECK((settings.loss_percent == 0 && settings.down_number == 17));
  figure.use("start,clear-run,goal-stop");
  CHECK(figure.said() == texts::goal_stop_begun.view());
  CHECK((settings.options() == options && settings.round_time() == 3s));
  for (const char* id : {"nodes", "loss", "exchange", "rumor", "down-node"})
    CHECK_FALSE(play::enabled(figure.session().model(), id));
  run_with(figure, 1);
  crash_informed_nodes(figure);
  CHECK(figure.has_won());
  figure.use("fanout=2,leave-goal");
  CHECK(settings.options() == options);
  CHECK_FALSE(settings.stops_at_convergence);
}

TEST_CASE("Stopping the news says why it changes the cluster or the style",
          "[gossip-protocol-spread]") {
  for (const auto& [query, nodes] :
       {std::pair{"?nodes=200&down-node=150", 12}, {"?nodes=16&exchange=pull", 16}}) {
    play::Figure figure{"gossip-protocol-spread", query};
    figure.start_goal(3);
    CHECK(figure.said() == fill(texts::goal_stop_moved, {{"nodes", nodes}}));
    CHECK_FALSE(figure.invitation());
  }
}

TEST_CASE("An old link warns only if its goal now keeps a setting that it used to replace",
          "[gossip-protocol-spread]") {
  const auto warns = [](std::string_view query) {
    return !migrate("gossip-protocol-spread", phrase({query, "&link-version=0.12.0"}))
                .warnings.empty();
  };
  CHECK(warns("loss=30&do=goal-stop@0"));
  CHECK(warns("nodes=12&do=nodes=16@0,goal-stop@0"));
  CHECK(warns("down-node=7&do=goal-scale@0"));
  CHECK_FALSE(warns("nodes=12&loss=0&down-node=4&do=goal-stop@0"));
  CHECK_FALSE(warns("nodes=16&loss=30&do=goal-scale@0"));
  CHECK(migrate("gossip-protocol-spread", "loss=30&do=goal-stop@0&link-version=0.13.0")
            .warnings.empty());
}
