// The figure's three goals.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../task_walk.hpp"
#include "played.hpp"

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
  for (std::uint32_t node = 0; node < 12 && outcome_in(figure).crashes_left() > 0; ++node) {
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
    CHECK_THAT(figure.said(), HasSentence(texts::converged_peak, {{"peak", peak}}));
    CHECK(figure.shows(phrase({fill(texts::with_fanout, {{"fanout", 4}}), " ", peak})));
    run_with(figure, 3);
    CHECK(figure.has_won());
    figure.use("fanout=1");
    CHECK(figure.goals().status.sentence.empty());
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
    figure.start_goal(3);
    run_with(figure, 4);
    const std::uint32_t knew = outcome_in(figure).shown_informed();
    CHECK_THAT(figure.goals().status.sentence,
               HasSentence(texts::goal_stop_outnumbered, {{"count", knew}}));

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

TEST_CASE("A goal's settings can't be changed, and the reader's return afterward",
          "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread", "?nodes=20&loss=30&down-node=17"};
  const gossip_sim::Settings& settings = outcome_in(figure).settings;
  const auto options = settings.options();
  figure.use("goal-scale,start,clear-run,goal-stop");
  CHECK((settings.nodes == 12 && settings.loss_percent == 0));
  for (const char* id : {"nodes", "loss", "exchange", "rumor", "down-node"})
    CHECK_FALSE(play::enabled(figure.session().model(), id));
  figure.use("leave-goal");
  CHECK(settings.options() == options);
  CHECK_FALSE(settings.stops_at_convergence);
}
