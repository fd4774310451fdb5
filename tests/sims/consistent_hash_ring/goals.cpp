// How the figure's first goal is won and missed, and what becomes of stored links into goals. balance.cpp and
// story.cpp have the other two goals, and verdicts.cpp checks all three in random play.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "consistent_hash_ring/model/model.hpp"
#include "consistent_hash_ring/texts.hpp"

using namespace microsims;
using namespace microsims::ring_sim;

namespace {

namespace goal_words = consistent_hash_ring_texts;
using GoalState = tasks::Status::Kind;

void expect_verdict(std::string_view moves, GoalState state, Text sentence) {
  INFO(moves);
  play::Figure figure{"consistent-hash-ring"};
  figure.start_goal(1);
  figure.use(moves);
  figure.settle();
  CHECK(figure.goals().status.kind == state);
  CHECK_THAT(figure.goals().status.sentence, play::HasSentence(sentence));
}

}  // namespace

TEST_CASE("A join that moves keys meets the ring's first goal", "[consistent-hash-ring]") {
  expect_verdict("add-node", GoalState::won, goal_words::goal_join_won);
  expect_verdict("vnodes=3,remove-node,add-node", GoalState::won, goal_words::goal_join_won);
  expect_verdict("place-6=110", GoalState::note, goal_words::goal_join_empty);
  expect_verdict("bound=1.25,add-node", GoalState::won, goal_words::goal_join_won_in_limits);
}

TEST_CASE("The ring's first goal keeps the author's example", "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring", "?nodes=7&keys=200&vnodes=3&replicas=2"};
  const std::string opening = play::state(figure.session().model());
  figure.start_goal(1);
  CHECK(play::state(figure.session().model()) == opening);
  figure.accept_invitation();
  CHECK_THAT(figure.goals().status.sentence,
             play::HasSentence(goal_words::goal_join_won, {{"all", 200}}));

  play::Figure full{"consistent-hash-ring", "?nodes=8"};
  full.start_goal(1);
  CHECK_THAT(full.goals().status.sentence, play::HasSentence(goal_words::goal_join_full));
  full.use("remove-node,add-node");
  full.settle();
  CHECK(full.has_won());
}

TEST_CASE("After Reset, Add Node repeats its position, so that two runs can be compared",
          "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  const auto position = [&] {
    return play::model_of<ConsistentHashRing>(figure.session()).ring().points_of(6);
  };
  figure.use("add-node");
  const auto first = position();
  figure.use("remove-node-6,add-node");
  CHECK(position() != first);
  figure.use("clear-run,add-node");
  CHECK(position() == first);
}

TEST_CASE("A stored link warns if its goal now starts from another ring",
          "[consistent-hash-ring]") {
  for (const auto& [run, differs] : {std::pair{"do=goal-survive@0", true},
                                     {"vnodes=9&do=goal-join@0", true},
                                     {"do=vnodes=9@0,goal-join@0", true},
                                     {"vnodes=1&do=goal-join@0", false},
                                     {"vnodes=9&do=goal-balance@0", true}}) {
    INFO(run);
    std::vector<std::string> warnings;
    play::open(*find_sim("consistent-hash-ring"), phrase({"?link-version=0.12.0&", run}),
               &warnings);
    CHECK(warnings.empty() != differs);
  }
}

TEST_CASE("In a stored link, Add Node brings a removed node back", "[consistent-hash-ring]") {
  const auto session = play::open(*find_sim("consistent-hash-ring"),
                                  "?link-version=2&seed=1&do=remove-node@0,add-node@6&at=12");
  CHECK(play::model_of<ConsistentHashRing>(*session).ring().points_of(5) ==
        ConsistentHashRing{1}.ring().points_of(5));
}

TEST_CASE("A stored link into a goal keeps that goal's ring", "[consistent-hash-ring]") {
  const Sim& sim = *find_sim("consistent-hash-ring");
  const auto state_of = [&](std::string_view moves) {
    return play::state(
        play::open(sim, phrase({"?link-version=0.13.0&seed=1&at=9&do=", moves}))->model());
  };
  CHECK(state_of("add-node@0,place-1=100@0,goal-join@1,add-node@1,leave-goal@8") ==
        state_of("add-node@1"));

  std::vector<std::string> warnings;
  const auto session = play::open(
      sim, "?link-version=0.13.0&vnodes=9&do=goal-balance@0,place-2=320@1&at=9", &warnings);
  const auto& ring = play::model_of<ConsistentHashRing>(*session);
  CHECK((ring.nodes().size() == 6 && ring.settings().vnodes == 1 && ring.counts_sample()));
  CHECK((session->find("place-2")->number() == 320 && session->find("place-6")->number() == 260));
  REQUIRE(warnings.size() == 2);
  CHECK(warnings.back().find("goal-balance") != std::string::npos);
}
