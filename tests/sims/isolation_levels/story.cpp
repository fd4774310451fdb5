// Plays each task by hand, wrong moves included, and checks what the page says and shows.

#include "../task_walk.hpp"
#include "isolation_levels/model.hpp"

using namespace microsims;

namespace isolation_texts = isolation_levels_texts;

TEST_CASE("Isolation Levels: each task describes what the learner did", "[isolation-levels]") {
  namespace words = isolation_texts;
  constexpr std::string_view sim = "isolation-levels";
  constexpr std::string_view serial = "step-1 step-1 step-1 step-2 step-2 step-2";
  constexpr std::string_view in_turns = "step-1 step-2 step-1 step-2 step-1 step-2";
  play::check_outcomes(
      sim, {{"lost", serial, words::lost_serial},
            {"lost", "step-1 step-2 step-1 step-2", words::lost_waiting},
            {"lost", in_turns, words::lost_result, {words::version_lost}},
            {"raise", "step-1", words::raise_result, {words::aborted}},
            {"report", "step-2 step-2 step-1 step-1 step-1 step-2", words::report_fine},
            {"report", "step-2 step-2 step-1 step-2 step-1 step-1", words::report_result},
            {"snapshot", "step-1", words::snapshot_result},
            {"doctors", "step-1 step-1 step-1 step-2 step-2", words::doctors_serial},
            {"doctors", in_turns, words::doctors_result},
            {"strict", in_turns, words::strict_result, {words::aborted}},
            {"quiet", "step-2", words::quiet_order},
            {"quiet", "step-1 step-2 step-2 step-1", words::quiet_waited},
            {"quiet", serial, words::quiet_balance},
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
    CHECK(play::scene_shows(session, isolation_texts::version_read_twice) ==
          (level == "serializable"));
  }
}
