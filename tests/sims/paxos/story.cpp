// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include "../puzzle_search.hpp"
#include "../sanitized.hpp"
#include "../task_walk.hpp"
#include "paxos/model/model.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

using namespace microsims;

TEST_CASE("Paxos: each step describes what the learner did", "[paxos]") {
  namespace key = paxos_texts;
  const auto majority = [](const char* one, const char* other) { return list_of({one, other}); };
  const std::string adopting = fill(key::is_adopting, {{"value", key::ann}});
  play::check_outcomes(
      "paxos",
      {{"promise", "deliver-a3 ...", key::promise_one},
       {"promise", "deliver-a3 deliver-a1 ...", key::promise_result},
       {"majority", "deliver-a3 ...", key::majority_one},
       {"majority", "deliver-a3 deliver-a1 ...", key::majority_result, {majority("1", "3")}},
       {"adopt", "deliver-b1 deliver-b2 ...", key::adopt_result, {adopting}},
       {"adopt", "deliver-b1 deliver-b3 ...", key::adopt_result, {adopting}},
       {"adopt", "deliver-b2 deliver-b3 ...", key::adopt_result, {adopting}},
       {"ignore", "deliver-b2 ...", key::ignore_one},
       {"ignore",
        "deliver-b1 deliver-b2 ...",
        key::ignore_result,
        {majority("1", "2"), key::sold_twice}},
       {"duel", "deliver-a1 deliver-a2 ...", key::duel_decided},
       {"duel",
        "deliver-b1 ... deliver-a1 ...",
        key::duel_retried,
        {fill(key::history_rejected, {{"ballot", 1}})}},
       {"duel", "deliver-b1 ... deliver-a1 ... deliver-a2 ... deliver-b2 ...", key::duel_result}});
  CHECK(play::correct_answer("paxos", "majority") == key::majority_answer_2);
  CHECK(play::correct_answer("paxos", "ignore") == key::ignore_answer_2);
}

TEST_CASE("Paxos: the obvious first try at each puzzle fails, with its reason", "[paxos]") {
  namespace key = paxos_texts;
  play::check_outcomes(
      "paxos",
      {{"forget", "deliver-a1 deliver-a2 ... deliver-a1 deliver-a2 ... deliver-b2 deliver-b3 ...",
        key::forget_late},
       {"forget", "deliver-a1 deliver-a2 ... deliver-a1 ... deliver-b1 deliver-b2 ...",
        key::forget_adopted},
       {"forget", "deliver-a1 deliver-a2 ... deliver-a1 deliver-a2 deliver-a3 ...",
        key::forget_remembered},
       {"forget", "deliver-a1 deliver-a2 ... deliver-a1 deliver-a2 ... deliver-b2 ...",
        key::forget_remembered},
       {"forget", "deliver-a1 deliver-a2 ... erase-2 ... deliver-a1 deliver-a2 ...",
        key::forget_spent},
       {"convert", "deliver-b2 deliver-b3 ... deliver-b3 ...", key::convert_planted},
       {"convert",
        "deliver-b2 deliver-b3 ... deliver-b3 ... deliver-a2 ... deliver-a1 deliver-a2 ... "
        "deliver-a2 ...",
        key::convert_again},
       {"convert", "deliver-b1 deliver-b2 ...", key::convert_adopted},
       {"convert", "deliver-b2 deliver-b3 ... deliver-b2 deliver-b3 ...", key::convert_chosen},
       {"upset", "deliver-a2 ...", key::upset_ann},
       {"upset", "deliver-b2 deliver-b3 ... deliver-b2 deliver-b3 ...", key::upset_early},
       {"upset", "prepare-a deliver-a2 deliver-a3 ... deliver-a2 ...", key::upset_locked},
       // B's ballot can still get a second promise, but one of the two reports Ann.
       {"upset", "prepare-a deliver-a2 ... deliver-b1 ... deliver-a1 ... deliver-a2 ...",
        key::upset_locked},
       {"upset", "prepare-a deliver-a2 ... deliver-b3 ... deliver-a3 ... deliver-a2 ...",
        key::upset_locked},
       // B's Accept can still reach Acceptor 2.
       {"upset", "deliver-b2 deliver-b3 ... prepare-a deliver-a1 deliver-a3 ... deliver-a3 ...",
        key::upset_ahead},
       // Ben is on two acceptors, in ballots 2 and 4, so Ann can't get a second one.
       {"upset",
        "deliver-b2 deliver-b3 ... deliver-b2 ... prepare-b deliver-b2 deliver-b3 ... deliver-b3 "
        "...",
        key::upset_locked}});
}

TEST_CASE("Paxos: overturning a majority is lost once no ballot can be for Ben", "[paxos]") {
  const std::string moves =
      "deliver-b2 deliver-b3 ... deliver-b3 ... prepare-a deliver-a1 deliver-a2 ... deliver-a3 ...";
  play::check_outcomes("paxos", {{"upset", moves.c_str(), paxos_texts::upset_locked}});
  for (const char* pair :
       {"deliver-b1 deliver-b2 ...", "deliver-b1 deliver-b3 ...", "deliver-b2 deliver-b3 ..."}) {
    Session session{*find_sim("paxos"), 1};
    play::moves(session, "deliver-a1 deliver-a2 ... deliver-a1 ... " + moves);
    const auto& model = play::model_of<paxos_sim::Paxos>(session);
    play::moves(session, "deliver-b2 ...");
    CHECK(model.holders_of(paxos_sim::ben) == 0);
    play::moves(session, pair);
    REQUIRE(model.cluster().proposer(paxos_sim::proposer_b).has_proposed());
    CHECK(model.cluster().proposer(paxos_sim::proposer_b).value == paxos_sim::ann);
  }
}

TEST_CASE("Paxos: later steps keep the learner's majorities, and so do their links", "[paxos]") {
  Session session{*find_sim("paxos"), 1};
  const auto model = [&]() -> auto& {
    return play::model_of<paxos_sim::Paxos>(session);
  };
  const auto go_on = [&](std::string_view moves, std::string_view next) {
    play::moves(session, moves);
    session.navigator().advance_story(0);
    REQUIRE(session.navigator().current_task() == next);
    CHECK(model().cluster().proposer(paxos_sim::proposer_a).promised_by == 0b101);
    const auto reopened = play::open(session.sim(), play::link_to(session));
    CHECK(reopened->navigator().current_task() == next);
    CHECK(reopened->tasks().screen() == session.tasks().screen());
    CHECK(play::scene_text(*reopened) == play::scene_text(session));
  };
  play::open_task(session, "promise");
  go_on("deliver-a3 ... deliver-a1 ...", "majority");
  session.navigator().advance_story(1);
  go_on("deliver-a2 ... deliver-a3 ...", "adopt");
  CHECK(model().seat().choices[paxos_sim::ann].acceptors == 0b110);
  go_on("deliver-b1 deliver-b2 ...", "ignore");
  CHECK(model().seat().choices[paxos_sim::ann].acceptors == 0b110);
  CHECK(play::do_it_for_me(session) == paxos_texts::ignore_result.view());
}

TEST_CASE("Paxos: calling a loss early cuts off no solution", "[paxos][puzzles]") {
  if (MICROSIMS_SANITIZED) return;
  // The count is that of a goal that waits until both proposers have finished.
  CHECK(play::search_puzzle(*find_sim("paxos"), "forget").solutions == 3'237'546);
}

TEST_CASE("Paxos: a duel by hand can go on and on", "[paxos]") {
  Session session{*find_sim("paxos"), 1};
  play::moves(session, "deliver-a1 deliver-a2 ...");
  for (int round = 0; round < 10; ++round) {
    play::moves(session, "deliver-b1 deliver-b2 ... deliver-a1 ...");
    play::moves(session, "deliver-a1 deliver-a2 ... deliver-b1 ...");
  }
  const auto& model = play::model_of<paxos_sim::Paxos>(session);
  CHECK(model.seat().rejections == 20);
  CHECK(model.cluster().chosen().empty());
}

TEST_CASE("Paxos: the status line names the winner of a duel while the loser is still trying",
          "[paxos]") {
  Session session{*find_sim("paxos"), 1};
  play::press(session, "duel");
  play::set(session, "proposer-b", "false");
  REQUIRE_FALSE(session.advance(20));
  play::set(session, "proposer-b", "true");
  play::press(session, "propose-b");
  CHECK(play::narrated(session).status_line().news ==
        fill(paxos_texts::news_already_chosen, {{"value", paxos_texts::ann}}));
}

TEST_CASE("Paxos: the Simulation view has envelopes, and says why a ballot's are gone", "[paxos]") {
  Session session{*find_sim("paxos"), 1};
  session.navigator().play_freely();
  CHECK(play::scene_shows(session, paxos_texts::prepare));
  play::moves(session, "deliver-a1 deliver-a2 ... deliver-b1 ... deliver-a1 ...");
  const std::string reason = fill(paxos_texts::history_rejected, {{"ballot", 1}});
  CHECK(play::scene_shows(session, reason));
  CHECK(play::narrated(session).describe().find(reason) != std::string::npos);
}

TEST_CASE("Paxos: a rejection stays in view until the next reply", "[paxos]") {
  Session session{*find_sim("paxos"), 1};
  session.navigator().play_freely();
  play::moves(session, "deliver-a1 deliver-a2 ... deliver-b2 ... deliver-a2 ...");
  const auto& model = play::model_of<paxos_sim::Paxos>(session);
  REQUIRE(model.rejection_of(paxos_sim::proposer_a));
  CHECK(model.rejection_of(paxos_sim::proposer_a)->from == int{paxos_sim::acceptor_ids[1]});
  CHECK(model.seat().undelivered[paxos_sim::proposer_a] == 0b101);
  play::moves(session, "deliver-a1 ...");
  CHECK_FALSE(model.rejection_of(paxos_sim::proposer_a));
}

TEST_CASE("Paxos: the status line says that a choice is final while requests still wait",
          "[paxos]") {
  Session session{*find_sim("paxos"), 1};
  play::open_task(session, "convert");
  play::moves(session, "deliver-a2 ... deliver-b1 ...");
  CHECK(play::narrated(session).status_line().news.ends_with(joined(
      fill(paxos_texts::news_chosen, {{"value", paxos_texts::ann}}), paxos_texts::news_final)));
}

TEST_CASE("Paxos: the Simulation view has the story's chips", "[paxos]") {
  Session session{*find_sim("paxos"), 1};
  session.navigator().play_freely();
  play::moves(session, "deliver-a1 ... acceptor-1=false");
  for (const ImVec2 size : play::scene_sizes) {
    CHECK(play::scene_shows(session, paxos_texts::erase_chip, size));
    CHECK(play::scene_shows(session, paxos_texts::ballot_chip, size));
  }
}
