// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>

#include "../stage/draw/paper.hpp"
#include "../task_walk.hpp"
#include "consistency_levels/experiments/experiments.hpp"
#include "consistency_levels/model/model.hpp"
#include "consistency_levels/texts.hpp"
#include "stage/model/words.hpp"

using namespace microsims;
namespace texts = consistency_levels_texts;

TEST_CASE("Consistency Levels: each task describes what the learner did", "[consistency-levels]") {
  constexpr std::string_view sim = "consistency-levels";
  play::check_outcomes(
      sim,
      {{"own", "post ... read-a-1 ...", texts::own_fresh},
       {"own", "post ... deliver-1-2 deliver-1-3 ...", texts::own_everywhere},
       {"own",
        "post ... +600000 read-a-2 ...",
        texts::own_result,
        {texts::no_post, texts::stamp_own, texts::reason_no_post}},
       {"back", "read-b-2 ...", texts::back_unseen},
       {"back",
        "deliver-1-3 ... read-b-3 ... read-b-2 ...",
        texts::back_result,
        {texts::no_post, texts::stamp_back, texts::wire_saw}},
       {"session",
        "read-a-3 ... +600000",
        texts::session_waiting,
        {texts::reason_catching_up, texts::seen_post, texts::seen_none}},
       {"session", "deliver-1-3 ...", texts::session_caught_up},
       {"session", "deliver-1-3 ... read-a-3 ...", texts::session_caught_up},
       {"session", "read-a-3 ... deliver-1-3 ...", texts::session_result, {texts::reason_waited}},
       {"early", "read-c-3 ...", texts::early_nothing},
       {"early", "deliver-1-3 ...", texts::early_post_arrived},
       {"early",
        "deliver-2-3 ... read-c-3 ...",
        texts::early_result,
        {texts::no_post, texts::stamp_reply, texts::reason_overtook, texts::message_post}},
       {"causal", "read-c-3 ... deliver-2-3 ...", texts::causal_held},
       {"causal",
        "deliver-2-3 ... read-c-3 ...",
        texts::causal_result,
        {texts::no_post, texts::no_reply, texts::reason_held, texts::stamp_in_order}},
       {"causal", "deliver-1-3 ...", texts::early_post_arrived},
       {"strong", "read-c-3 ...", texts::strong_unfinished},
       {"strong", "deliver-1-2 ... read-c-3 ...", texts::strong_result, {texts::reason_asked}},
       {"strong", "deliver-1-3 ... read-c-2 ...", texts::strong_result, {texts::message_value}},
       {"phone", "deliver-1-3 ...", texts::early_post_arrived},
       {"phone", "reply ... read-c-3 ...", texts::early_nothing},
       {"phone",
        "reply ... read-b-2 ... deliver-1-2 ... read-b-1 ... deliver-2-1 ... deliver-2-3 ... "
        "read-c-3 ...",
        texts::phone_result},
       {"phone",
        "reply ... deliver-2-3 ... read-c-3 ...",
        texts::phone_result,
        {texts::reason_concurrent}},
       {"phone", "reply ... read-c-3 ... deliver-2-3 ... read-c-3 ...", texts::early_nothing},
       {"phone", "read-b-1 ...", texts::phone_held},
       {"first", "post ... reply ... deliver-1-3 ... read-a-3 ... read-b-1 ... deliver-2-1 ...",
        texts::first_saw_other},
       {"first", "post ... read-b-1 ...", texts::first_saw_other},
       {"first", "post ... reply ...", texts::first_one_node},
       {"first", "post ... deliver-1-3 ...", texts::first_no_node},
       {"first", "post ... deliver-1-2 ... read-a-2 ...", texts::first_half},
       {"first",
        "reply ... deliver-2-1 ... read-b-1 ... post ... deliver-1-3 ... read-a-3 ...",
        texts::first_result,
        {texts::stamp_no_order, texts::wire_earlier, texts::level_sequential}}});
  CHECK(play::correct_answer(sim, "session") == texts::session_answer_2);
  CHECK(play::correct_answer(sim, "causal") == texts::causal_answer_3);
}

TEST_CASE("Consistency Levels: no routing gives a stale strong read", "[consistency-levels]") {
  for (const char* delivery : {"deliver-1-2", "deliver-1-3"}) {
    for (const char* read : {"read-c-1", "read-c-2", "read-c-3"}) {
      Session session{*find_sim("consistency-levels"), 1};
      play::open_task(session, "strong");
      CHECK(play::moves(session, phrase({delivery, " ... ", read, " ..."})) ==
            texts::strong_result);
      CHECK(play::model_of<ConsistencyLevels>(session).store().calls().back().write == 1);
    }
  }
}

TEST_CASE("A feed that goes back in time names the node that was behind", "[consistency-levels]") {
  Session session{*find_sim("consistency-levels"), 1};
  play::open_task(session, "back");
  play::moves(session, "read-b-2 ... read-b-1 ... read-b-3 ...");
  CHECK(session.tasks().status().sentence == fill(texts::back_result, {{"node", 3}}));
}

TEST_CASE("A strong read loses its label once a later write finishes", "[consistency-levels]") {
  Session session{*find_sim("consistency-levels"), 1};
  play::open_task(session, "strong");
  play::moves(session, "read-c-3 ...");
  CHECK(play::scene_shows(session, texts::message_value));
  play::moves(session, "deliver-1-2 ...");
  CHECK_FALSE(play::scene_shows(session, texts::message_value));
  CHECK_FALSE(play::scene_shows(session, texts::reason_asked));
}

TEST_CASE("A node stops waiting as soon as it has caught up", "[consistency-levels]") {
  Session session{*find_sim("consistency-levels"), 1};
  session.navigator().play_freely();
  play::moves(session, "level=session write +1000 node=3 read +1000");
  CHECK(play::scene_shows(session, texts::reason_catching_up));
  const auto store = [&] { return play::model_of<ConsistencyLevels>(session).store(); };
  for (int step = 0; step < 200 && store().latest(2) == 0; ++step) play::moves(session, "+50");
  REQUIRE(store().latest(2) == 1);
  REQUIRE_FALSE(store().calls().back().answered());
  CHECK_FALSE(play::scene_shows(session, texts::reason_catching_up));
}

TEST_CASE("A read after a change of level says that nothing has been written",
          "[consistency-levels]") {
  Session session{*find_sim("consistency-levels"), 1};
  session.navigator().play_freely();
  play::moves(session, "write ... level=causal read ...");
  CHECK(play::narrated(session).status_line().news == texts::nothing_written.view());
}

TEST_CASE("The scoreboard names a guarantee once the story has", "[consistency-levels]") {
  for (const auto& [task, name] : {std::pair{"own", texts::level_own_writes},
                                   {"back", texts::level_monotonic_reads},
                                   {"early", texts::level_causal},
                                   {"strong", texts::level_linearizable}}) {
    INFO(task);
    Session session{*find_sim("consistency-levels"), 1};
    play::open_task(session, task);
    CHECK_FALSE(play::scene_shows(session, name));
    play::do_it_for_me(session);
    CHECK(play::scene_shows(session, name));
  }
}

TEST_CASE("Reload stays where it is when Ann posts", "[consistency-levels]") {
  Session session{*find_sim("consistency-levels"), 1};
  play::open_task(session, "own");
  const auto reload = [&] {
    const auto areas = taken_in_scene(session, play::scene_sizes[0]);
    const auto found = std::find_if(areas.begin(), areas.end(), [](const auto& area) {
      return area.words == texts::reload.view();
    });
    REQUIRE(found != areas.end());
    return std::pair{found->box.x, found->box.y};
  };
  const auto before = reload();
  play::moves(session, "post ...");
  CHECK(reload() == before);
}

TEST_CASE("A reader who is pinned to a node is shown to be, and reloads in one tap",
          "[consistency-levels]") {
  Session session{*find_sim("consistency-levels"), 1};
  play::open_task(session, "phone");
  for (const ImVec2 size : play::scene_sizes)
    CHECK(play::scene_shows(session, fill(texts::wire_only, {{"node", 3}}), size));
  Watched watched{session};
  watched.frame();
  watched.scene.pointer(scene_pane).activate("read-c-3");
  const auto given = watched.frame();
  REQUIRE(given.size() == 1);
  CHECK(given[0].id == "read-c-3");
  CHECK(watched.frame().empty());
}

TEST_CASE("The things to try each have one answer", "[consistency-levels]") {
  for (const std::string level : {"eventual", "session", "causal", "strong"}) {
    for (const bool is_cut : {false, true}) {
      INFO(level << (is_cut ? ", partitioned" : ""));
      Session session{*find_sim("consistency-levels"), 1};
      session.navigator().play_freely();
      play::moves(session, phrase({"level=", level, is_cut ? " cut=true" : "", " write +",
                                   level == "strong" ? 5000 : 1000, " node=3 read +30000"}));
      const StoreCall& read = play::model_of<ConsistencyLevels>(session).store().calls().back();
      CHECK(read.answered() == (!is_cut || level == "eventual"));
      if (read.answered()) CHECK((read.write == 0) == (level == "eventual"));
    }
  }
}

TEST_CASE("The scene says why the feed is empty after a change of level", "[consistency-levels]") {
  Session session{*find_sim("consistency-levels"), 1};
  session.navigator().play_freely();
  REQUIRE_FALSE(session.press("write"));
  REQUIRE_FALSE(session.advance(1));
  play::set(session, "level", "causal");
  for (const ImVec2 size : play::scene_sizes)
    CHECK(play::scene_shows(session, texts::began_anew, size));
  REQUIRE_FALSE(session.press("write"));
  CHECK_FALSE(play::scene_shows(session, texts::began_anew));
}

TEST_CASE("The table of guarantees names the levels that provide each", "[consistency-levels]") {
  const Session session{*find_sim("consistency-levels"), 1};
  Paper paper{700, 216};
  Canvas canvas = paper.canvas();
  consistency_experiments::explain_guarantees(canvas, {},
                                              play::model_of<ConsistencyLevels>(session));
  const Table& table = canvas.answer().table;
  REQUIRE(table.size() == 5);
  using Names = std::vector<std::string>;
  CHECK(table[1][2].words == list_of(Names{texts::session, texts::causal, texts::strong}));
  CHECK(table[2][2].words == table[1][2].words);
  CHECK(table[3][2].words == list_of(Names{texts::causal, texts::strong}));
  CHECK(table[4][2].words == texts::strong.view());
}

TEST_CASE("The cost chart draws the story's latencies to one scale", "[consistency-levels]") {
  const Session session{*find_sim("consistency-levels"), 1};
  Paper paper{700, 216};
  Canvas canvas = paper.canvas();
  consistency_experiments::draw_cost(canvas, {0, 0, 700, 216},
                                     play::model_of<ConsistencyLevels>(session));
  const auto left_of = [&](std::string_view label) {
    const auto& areas = canvas.occupied_areas();
    const auto found = std::find_if(areas.begin(), areas.end(),
                                    [&](const auto& area) { return area.words == label; });
    REQUIRE(found != areas.end());
    return found->box.x;
  };
  // A value follows its bar, which starts under the column's heading.
  const float write = left_of(ms_text(170)) - left_of(texts::write_latency);
  const float read = left_of(ms_text(130)) - left_of(texts::read_latency);
  CHECK_THAT(write / read, Catch::Matchers::WithinAbs(170.0 / 130, 0.05));
}

TEST_CASE("The story's moves work in the Simulation view, and screen readers get the verdict",
          "[consistency-levels]") {
  Session session{*find_sim("consistency-levels"), 1};
  session.navigator().play_freely();
  play::moves(session, "second-register=true");
  for (const Text chip : {texts::message_post, texts::message_reply, texts::reload})
    CHECK(play::scene_shows(session, chip));
  play::moves(session, "post ... read-b-1 ... reply ... deliver-2-3 ... read-c-3 ...");
  for (const Text words : {texts::stamp_reply, texts::reason_overtook}) {
    CHECK(play::scene_shows(session, words));
    CHECK(play::narrated(session).describe().find(words.view()) != std::string::npos);
  }
  CHECK_FALSE(play::scene_shows(session, texts::wire_earlier));
  play::moves(session, "deliver-1-3 ...");
  CHECK(play::scene_shows(session, texts::wire_earlier));
}

TEST_CASE("Wasting Cleo's only reload is reported at once", "[consistency-levels]") {
  Session session{*find_sim("consistency-levels"), 1};
  play::open_task(session, "phone");
  CHECK(play::moves(session, "read-c-3 ...") == texts::early_nothing);
  CHECK_FALSE(session.tasks().hides_loss());
}
