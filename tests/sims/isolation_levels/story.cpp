// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include "../task_walk.hpp"
#include "isolation_levels/model/model.hpp"

using namespace microsims;

namespace isolation_texts = isolation_levels_texts;

TEST_CASE("Isolation Levels: each task describes what the learner did", "[isolation-levels]") {
  namespace words = isolation_texts;
  constexpr std::string_view sim = "isolation-levels";
  constexpr std::string_view serial = "step-1 step-1 step-1 step-2 step-2 step-2";
  constexpr std::string_view in_turns = "step-1 step-2 step-1 step-2 step-1 step-2";
  play::check_outcomes(
      sim, {{"lost", serial, words::lost_serial},
            {"lost", "step-2 step-2 step-2", words::lost_serial},
            {"lost", "step-1 step-1 step-2", words::dirty_read_prevented, {words::no_dirty_read}},
            {"lost", "step-1 step-2 step-1 step-2", words::lost_waiting},
            {"lost", in_turns, words::lost_result, {words::version_lost}},
            {"raise", "step-1 step-2 step-1", words::raise_result, {words::tile_aborted}},
            {"raise",
             "step-2 step-2 step-1",
             words::raise_result,
             {fill(words::verdict_aborted, {{"name", "T1"}})}},
            {"report", "step-2 step-2 step-1 step-1 step-1 step-2", words::report_fine},
            {"report", "step-2 step-2 step-1 step-2 step-1 step-1", words::report_result},
            {"report", "step-2 step-1 step-2", {}},
            {"report", "step-1 step-1", words::report_fine},
            {"report", "step-2 step-1", words::dirty_read_prevented, {words::no_dirty_read}},
            {"report", "step-1 step-2 step-2 step-2 step-1", words::report_finish},
            {"snapshot", "step-2 step-2 step-1", words::report_fine},
            {"snapshot",
             "step-2 step-2 step-2 step-1 step-1",
             words::snapshot_result,
             {words::from_snapshot}},
            {"doctors",
             "step-1 step-1 step-1 step-2 step-2",
             words::doctors_serial,
             {words::write_skipped}},
            {"doctors", in_turns, words::doctors_result},
            {"strict", in_turns, words::strict_result, {words::tile_aborted}},
            {"quiet", "step-2", words::quiet_order},
            {"quiet", "step-1 step-2 step-2 step-1", words::quiet_waited},
            {"quiet", "step-1 step-1", words::quiet_wrote_first},
            {"queue", "step-1 step-1 step-1", words::queue_left},
            {"queue",
             "step-1 step-1 step-2 step-2 step-2 step-1 retry",
             words::queue_retrying,
             {words::tile_aborted}},
            {"queue", "step-2 step-2", words::queue_order},
            {"queue", "step-1 step-2 step-1 step-2 step-1 step-2 retry step-2 step-2",
             words::queue_left}});
  CHECK(play::correct_answer(sim, "raise") == words::raise_answer_2);
  CHECK(play::correct_answer(sim, "snapshot").view() == "$500");
}

TEST_CASE("Isolation Levels: only serializable shows the reads that it tracks",
          "[isolation-levels]") {
  for (const std::string_view level : {"repeatable-read", "serializable"}) {
    Session session{*find_sim("isolation-levels"), 1};
    play::set(session, "scenario", "write-skew");
    play::set(session, "level", level);
    for (const char* id : {"step-1", "step-2"}) play::press(session, id);
    CHECK(play::scene_shows(session, isolation_texts::read_tracked) == (level == "serializable"));
  }
}

TEST_CASE("Isolation Levels: a write that waited shows its wait, its result and its SQL",
          "[isolation-levels]") {
  Session session{*find_sim("isolation-levels"), 1};
  play::moves(session, "step-1 step-2 step-1 step-2");
  CHECK(play::scene_shows(session, fill(isolation_texts::waiting_for_lock, {{"other", "T1"}})));
  CHECK(play::scene_shows(session, isolation_texts::version_pending));
  CHECK_FALSE(play::scene_shows(session, isolation_texts::no_dirty_read));
  play::moves(session, "step-1");
  CHECK(play::scene_shows(session, fill(isolation_texts::waited_for_lock, {{"other", "T1"}})));
  CHECK(play::scene_shows(session, "SET balance = 120"));
}

TEST_CASE("Isolation Levels: a version says when it was committed", "[isolation-levels]") {
  Session session{*find_sim("isolation-levels"), 1};
  play::moves(session, "scenario=read-skew step-2 step-1 step-2 step-2");
  CHECK(play::scene_shows(session, fill(isolation_texts::version_committed, {{"time", 4}}),
                          {1000, 560}));
}

TEST_CASE("Isolation Levels: statements don't pile up in flight while the clock stands still",
          "[isolation-levels]") {
  Session session{*find_sim("isolation-levels"), 1};
  for (const char* id : {"step-1", "step-2", "step-1", "step-2", "step-1", "step-2"}) {
    play::press(session, id);
    int in_flight = 0;
    for (const Message& message : session.model().record().messages())
      in_flight += message.is_in_flight();
    CHECK(in_flight == 1);
  }
}

TEST_CASE("Isolation Levels: the rows have the cast's names", "[isolation-levels]") {
  Session session{*find_sim("isolation-levels"), 1};
  play::moves(session, "scenario=phantom step-1 step-2 step-1 step-2 step-1 step-2");
  const std::string description = play::narrated(session).describe();
  for (const char* name : {"Ann: ", "Ben: ", "Cleo: "})
    CHECK(description.find(name) != std::string::npos);
}

TEST_CASE("Isolation Levels: a retry leaves the earlier statements in their order",
          "[isolation-levels]") {
  Session session{*find_sim("isolation-levels"), 1};
  play::open_task(session, "queue");
  play::do_it_for_me(session);
  std::vector<Box> writes;
  for (const auto& area : taken_in_scene(session, {1000, 560})) {
    if (area.words == isolation_texts::line_go_off.view()) writes.push_back(area.box);
  }
  REQUIRE(writes.size() == 2);
  CHECK((writes[0].x < writes[1].x && writes[0].y < writes[1].y));
}

TEST_CASE("Isolation Levels: changing the level lists the steps that it cleared",
          "[isolation-levels]") {
  Session session{*find_sim("isolation-levels"), 1};
  play::moves(session, "step-1 step-2 step-1 level=repeatable-read level=serializable step-1");
  CHECK(play::narrated(session).status_line().news.ends_with(
      fill(isolation_texts::cleared_order, {{"order", "T1 T2 T1"}})));
  play::moves(session, "start-over");
  CHECK(play::narrated(session).status_line().news == isolation_texts::intro_deposits.view());
}
