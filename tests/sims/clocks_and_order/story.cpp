// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include <algorithm>
#include "../has_sentence.hpp"
#include "../set_up.hpp"
#include "../task_walk.hpp"
#include "clocks_and_order/model/model.hpp"
#include "clocks_and_order/texts.hpp"
#include "stage/model/words.hpp"

using namespace microsims;

namespace {

namespace clock_texts = clocks_and_order_texts;

// The label with which a node explains its choice.
void check_choice(const Session& session, Text words, std::string_view comparison,
                  Text winner = {}) {
  CHECK(play::narrated(session).describe().find(comparison) != std::string::npos);
  for (const ImVec2 size : play::scene_sizes) {
    INFO(play::scene_text(session, size));
    CHECK(play::scene_shows(session, fill(words, {{"comparison", comparison}, {"winner", winner}}),
                            size));
  }
}

}  // namespace

TEST_CASE("Clocks and Ordering: each task describes what the learner did", "[clocks-and-order]") {
  namespace texts = clock_texts;
  constexpr std::string_view sim = "clocks-and-order";
  play::check_outcomes(
      sim,
      {{"skew", "save-2 ... save-1 ... send-1-2 ...", texts::skew_in_order},
       {"skew", "save-1 ... send-1-2 ... save-2 ...", texts::skew_in_order},
       {"skew", "save-1 ... save-2 ... send-2-1 ...", texts::skew_half_lost},
       {"skew",
        "save-1 ... +600000 save-2 ... send-2-1 ... send-1-2 ...",
        texts::skew_result,
        {fill(texts::choice_winner,
              {{"comparison", ms_text(40) + " > " + ms_text(20)}, {"winner", texts::headline_1}})}},
       {"skew", "save-1 ... save-2 ... send-2-1 ... save-2 ...", texts::skew_sending},
       {"lamport", "save-2 ...", texts::lamport_unseen},
       {"lamport", "send-1-2 ...", texts::lamport_received, {"3"}},
       {"lamport", "send-1-2 ... save-2 ...", texts::lamport_result, {"4"}},
       {"concurrent", "save-1 ... save-2 ... send-1-2 ...", texts::concurrent_in_order},
       {"concurrent", "save-1 ... save-1 ...", texts::skew_sending},
       {"concurrent", "save-2 ... save-1 ... send-2-1 ...", texts::concurrent_tie},
       {"concurrent", "save-1 ... save-1 ... save-2 ... send-1-2 ...", texts::concurrent_result},
       {"vector", "send-1-2 ...", texts::vector_result, {"[2,0,0]", "[0,1,0]"}},
       {"vector", "send-1-3 ... send-3-2 ...", texts::vector_result},
       {"hybrid", "save-2 ...", texts::lamport_unseen},
       {"hybrid", "send-1-2 ... send-1-2 ... save-2 ...", texts::hybrid_result, {ms_text(180)}},
       {"cause", "save-1 ... send-1-3 ... save-3 ...", texts::cause_won},
       {"cause", "save-3 ... send-3-2 ... save-2 ...", texts::cause_won},
       {"cause", "save-1 ... save-2 ... send-1-2 ...", texts::cause_missed},
       {"target", "save-3 ...", texts::target_other, {"[0,0,1]"}},
       {"target", "save-1 ... send-1-3 ...", texts::target_spoiled, {"[2,0,1]"}},
       {"target", "save-1 ... send-1-3 ... save-2 ...", texts::target_spoiled},
       {"target", "save-2 ... save-2 ... send-2-1 ... save-1 ... save-1 ... send-1-3 ...",
        texts::target_unsaved},
       {"target",
        "save-1 ... send-1-2 ... save-2 ... send-2-1 ... send-1-3 ... save-3 ...",
        texts::target_result,
        {"[4,3,2]"}}});
  CHECK(play::correct_answer(sim, "lamport").view() == "3");
  CHECK(play::correct_answer(sim, "vector") == texts::vector_answer_2);
  CHECK(play::correct_answer(sim, "hybrid") == texts::hybrid_answer_1);
}

TEST_CASE("Clocks and Ordering: a hybrid clock keeps a correction that a wall clock loses",
          "[clocks-and-order]") {
  Session session{*find_sim("clocks-and-order"), 1};
  play::open_task(session, "hybrid");
  play::moves(session, "send-1-2 ... save-2 ...");
  const auto& model = play::model_of<ClocksAndOrder>(session);
  const auto writes = model.copies().events().writes();
  CHECK(model.event(writes[0]).wall == distributed::simulation::milliseconds(100));
  CHECK(model.event(writes[1]).wall == distributed::simulation::milliseconds(80));
  CHECK(model.copies().values(1, Stamp::hybrid) == ClocksAndOrder::Writes{writes[1]});
  CHECK(model.copies().values(1, Stamp::wall) == ClocksAndOrder::Writes{writes[0]});
}

TEST_CASE("The scene and the Messages tab agree on times", "[clocks-and-order]") {
  Session session{*find_sim("clocks-and-order"), 1};
  for (const char* script :
       {"save-1 ... +5000 send-1-2 ... save-2 ...", "+700 write ... save-2 ..."}) {
    play::moves(session, script);
    const Record& record = session.model().record();
    CHECK(play::scene_shows(session,
                            time_text(record, ceil_milliseconds(record.messages().back().ended))));
  }
}

TEST_CASE("The scene compares the siblings for as long as the nodes keep them",
          "[clocks-and-order]") {
  Session session{*find_sim("clocks-and-order"), 1};
  session.navigator().play_freely();
  play::set(session, "stamp", "vector");
  for (const char* editor : {"1", "2", "2"}) {
    play::set(session, "node", editor);
    play::press(session, "write");
  }
  REQUIRE_FALSE(session.advance(10));
  check_choice(session, clock_texts::choice_both, "[1,0,0] vs. [0,3,0]");
}

TEST_CASE("The verdict covers all of three siblings", "[clocks-and-order]") {
  const auto session =
      play::open(*find_sim("clocks-and-order"),
                 "?stamp=vector&do=write@0,node=2@0,write@0,node=3@0,write@0&at=5");
  check_choice(*session, clock_texts::choice_all, "[1,0,0] vs. [0,0,1]");
}

TEST_CASE("The status line names the commit wait that let an earlier write win",
          "[clocks-and-order]") {
  const auto session = play::open(*find_sim("clocks-and-order"),
                                  "?stamp=truetime&do=write@0,node=2@0.4,write@0.4,write@0.8&at=9");
  CHECK_THAT(play::narrated(*session).status_line().news, HasSentence(clock_texts::within_wait));
}

TEST_CASE("TrueTime timestamps that differ by microseconds look different", "[clocks-and-order]") {
  const auto session = play::open(*find_sim("clocks-and-order"),
                                  "?stamp=truetime&skew=100&do=write@0,skew=0@1,write@1&at=12");
  const auto& model = play::model_of<ClocksAndOrder>(*session);
  CHECK(model.timestamp(model.copies().events().writes().at(1)) ==
        fill(clock_texts::exact_time, {{"time", "200.002"}}));
}

TEST_CASE("With TrueTime, a receive shows no timestamp above the next save's",
          "[clocks-and-order]") {
  Session session{*find_sim("clocks-and-order"), 1};
  session.navigator().play_freely();
  play::moves(session, "save-1 ... send-1-2 ... save-2 ... stamp=truetime ...");
  CHECK(play::scene_shows(session, ms_text(120)));
  CHECK_FALSE(play::scene_shows(session, "120.0"));
}

TEST_CASE("The Lamport step works out each receive from the counters", "[clocks-and-order]") {
  Session session{*find_sim("clocks-and-order"), 1};
  play::open_task(session, "lamport");
  play::moves(session, "send-1-2 ... send-1-2 ...");
  CHECK_THAT(session.tasks().status().sentence,
             HasSentence(clock_texts::lamport_received, {{"own", 3}, {"sent", 3}, {"stamp", 4}}));
}

TEST_CASE("The status line explains a new skew and unreplicated siblings", "[clocks-and-order]") {
  Session session{*find_sim("clocks-and-order"), 1};
  session.navigator().play_freely();
  play::moves(session, "save-1 ... skew=100");
  CHECK_THAT(play::narrated(session).status_line().news, HasSentence(clock_texts::skew_changed));
  play::moves(session, "save-2 ...");
  CHECK_THAT(play::narrated(session).status_line().news, HasSentence(clock_texts::copies_differ));
  play::moves(session, "stamp=vector");
  CHECK_THAT(play::narrated(session).status_line().news,
             HasSentence(clock_texts::some_kept, {{"count", 2}}));
}

TEST_CASE("With wall clocks, the only times in the diagram are the writes' timestamps",
          "[clocks-and-order]") {
  Session session{*find_sim("clocks-and-order"), 1};
  play::open_task(session, "skew");
  play::moves(session, "save-1 ... send-1-2 ... send-2-1 ...");
  for (const int time : {60, 80, 140, 180}) CHECK_FALSE(play::scene_shows(session, ms_text(time)));
  CHECK_THAT(play::narrated(session).status_line().news, HasSentence(clock_texts::two_agree));
}

TEST_CASE("A write that loses on its own node is reported before any message is sent",
          "[clocks-and-order]") {
  Session session{*find_sim("clocks-and-order"), 1};
  session.navigator().play_freely();
  play::moves(session, "skew=100 save-1 ... skew=0 save-1 ...");
  CHECK_THAT(play::narrated(session).status_line().news, HasSentence(clock_texts::clock_set_back));
  CHECK_THAT(play::narrated(session).describe(), HasSentence(clock_texts::describe_lost));
}

TEST_CASE("A counter accounts for the events that have scrolled off", "[clocks-and-order]") {
  Session session{*find_sim("clocks-and-order"), 1};
  play::open_task(session, "target");
  play::moves(session, "save-1 ... save-1 ... save-1 ... send-1-2 ... save-2 ... send-2-3 ...");
  CHECK(play::scene_shows(session, "[1,0,0]", {390, 410}));
  CHECK(play::scene_shows(session, fill(clock_texts::after_events, {{"count", 1}}), {390, 410}));
  // Cleo had nothing to compare the headline with.
  CHECK_FALSE(play::model_of<ClocksAndOrder>(session).latest_decision());
}
