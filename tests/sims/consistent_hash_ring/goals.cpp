// How each of the figure's goals is won and missed. verdicts.cpp checks the verdicts in random play.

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

// Each ends in the middle of a migration.
constexpr const char* earlier_moves[] = {"add-node", "add-node,add-node,add-node,place-1=100",
                                         "vnodes=30,replicas=3,bound=1.25,remove-node",
                                         "goal-survive,leave-goal,add-node"};

void expect_verdict(int goal, std::string_view moves, GoalState state, Text sentence) {
  for (const char* earlier : earlier_moves) {
    INFO(earlier << ", then goal " << goal << ": " << moves);
    play::Figure figure{"consistent-hash-ring"};
    figure.use(earlier);
    figure.start_goal(goal);
    if (goal == 1) figure.use("vnodes=1,bound=none");  // it keeps the reader's settings
    figure.use(moves);
    figure.settle();
    CHECK(figure.goals().status.kind == state);
    CHECK_THAT(figure.goals().status.sentence, play::HasSentence(sentence));
  }
}

}  // namespace

TEST_CASE("A join that moves keys meets the ring's first goal", "[consistent-hash-ring]") {
  expect_verdict(1, "add-node", GoalState::won, goal_words::goal_join_won);
  expect_verdict(1, "vnodes=3,remove-node,add-node", GoalState::won, goal_words::goal_join_won);
  expect_verdict(1, "place-6=110", GoalState::note, goal_words::goal_join_empty);
  expect_verdict(1, "bound=1.25,add-node", GoalState::won, goal_words::goal_join_won_in_limits);
}

TEST_CASE("The ring's second goal takes a balance by hand, and then a removal",
          "[consistent-hash-ring]") {
  expect_verdict(2, "place-2=320,place-5=140", GoalState::note, goal_words::goal_balance_even);
  expect_verdict(2, "place-2=320,place-5=140,remove-node", GoalState::won,
                 goal_words::goal_balance_won);
  expect_verdict(2, "place-6=320,place-5=260,place-3=140,place-2=80,remove-node-1", GoalState::won,
                 goal_words::goal_balance_won);
  expect_verdict(2, "place-2=320,remove-node", GoalState::lost, goal_words::goal_balance_early);
  expect_verdict(2, "vnodes=50,remove-node", GoalState::note, goal_words::goal_balance_by_hand);
  expect_verdict(2, "add-node,add-node", GoalState::note, goal_words::goal_needs_six);
}

TEST_CASE("The ring's third goal takes any design that survives, and then a removal",
          "[consistent-hash-ring]") {
  expect_verdict(3, "vnodes=50", GoalState::note, goal_words::goal_survive_safe);
  expect_verdict(3, "vnodes=50,remove-node", GoalState::won, goal_words::goal_survive_won);
  expect_verdict(3, "vnodes=40,remove-node-2", GoalState::won, goal_words::goal_survive_won);
  expect_verdict(3, "place-5b=240,place-4b=330,remove-node", GoalState::won,
                 goal_words::goal_survive_won_with_two);
  expect_verdict(3, "remove-node", GoalState::lost, goal_words::goal_survive_over);
  expect_verdict(3, "vnodes=20,remove-node", GoalState::lost, goal_words::goal_survive_over);
  expect_verdict(3, "remove-node-4", GoalState::miss, goal_words::goal_survive_lucky);
  expect_verdict(3, "vnodes=4", GoalState::note, goal_words::goal_survive_random);
  expect_verdict(3, "vnodes=1", GoalState::note, goal_words::goal_survive_one_arc);
  expect_verdict(3, "add-node,vnodes=25", GoalState::note, goal_words::goal_needs_six);
  expect_verdict(3, "bound=2", GoalState::note, goal_words::goal_needs_no_limit);
}

TEST_CASE("Sliding through every number of virtual nodes earns no tick", "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  figure.start_goal(3);
  for (int vnodes = 2; vnodes <= max_vnodes; ++vnodes) figure.use(phrase({"vnodes=", vnodes}));
  CHECK_FALSE(figure.goals().goals[2].is_done);
}

TEST_CASE("From the default ring, more virtual nodes never lose the third goal again",
          "[consistent-hash-ring]") {
  ConsistentHashRing ring{find_sim("consistent-hash-ring")->default_seed};
  play::press(ring, "goal-survive");
  for (int vnodes = 2; vnodes <= max_vnodes; ++vnodes) {
    INFO(vnodes);
    const bool was_safe = ring.is_within_goal();
    play::set(ring, "vnodes", std::to_string(vnodes));
    CHECK((ring.is_within_goal() || !was_safe));
  }
  CHECK(ring.is_within_goal());
}

TEST_CASE("The ring's first goal keeps the author's example", "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring", "?nodes=7&keys=200&vnodes=3&replicas=2"};
  const std::string opening = play::state(figure.session().model());
  figure.use("remove-node,goal-join");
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

TEST_CASE("A goal of the ring says so if it turns options off", "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring", "?replicas=2"};
  figure.start_goal(2);
  CHECK_THAT(figure.said(), play::HasSentence(goal_words::options_off));
  figure.start_goal(2);
  CHECK_THAT(figure.said(), !play::HasSentence(goal_words::options_off));
}

TEST_CASE("The status line says whether a loss was the worst", "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  figure.use("goal-survive,remove-node");
  CHECK_THAT(figure.said(), play::HasSentence(goal_words::was_worst_loss));
  figure.use("goal-survive,remove-node-3");
  CHECK_THAT(figure.said(), !play::HasSentence(goal_words::was_worst_loss));
}

TEST_CASE("A stored link warns if its goal now starts from another ring",
          "[consistent-hash-ring]") {
  for (const auto& [run, differs] : {std::pair{"do=goal-survive@0", true},
                                     {"vnodes=9&do=goal-join@0", true},
                                     {"do=vnodes=9@0,goal-join@0", true},
                                     {"vnodes=1&do=goal-join@0", false},
                                     {"vnodes=9&do=goal-balance@0", false}}) {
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
