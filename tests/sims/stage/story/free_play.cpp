// What happens once a goal is met or out of reach, and to a press during an animation.

#include <catch2/catch_test_macros.hpp>

#include "../session/safe.hpp"
#include "stage/story/task_words.hpp"
#include "task_walk.hpp"

using namespace microsims;

TEST_CASE("A puzzle keeps quiet about a loss until a hint or the end of the budget",
          "[task-player][cross-sim]") {
  Session session{*find_sim("cap-theorem"), 1};
  const TaskPlayer& player = session.tasks();
  play::open_task(session, "outage");
  play::moves(session, "node-4=false");
  REQUIRE(player.status().kind == tasks::Status::Kind::lost);
  CHECK(player.hides_loss());
  CHECK(task_words(player).note == play::narrated(session).status_line().news);

  SECTION("A hint") {
    session.navigator().act_in_task(&TaskPlayer::open_hint);
  }
  SECTION("The budget") {
    play::moves(session, "cut");
  }
  SECTION("Too many moves") {
    play::moves(session, "read-a ... read-a ... read-a ... read-a ...");
  }
  CHECK_FALSE(player.hides_loss());
  CHECK(task_words(player).note == player.status().sentence);
  CHECK_FALSE(player.is_unaffordable("node-1"));
}

TEST_CASE("A puzzle announces a loss at once if it is plain to see", "[task-player]") {
  Session session{*find_sim("quorum-calculator"), 1};
  play::open_task(session, "resize");
  play::moves(session, "r=1");
  REQUIRE(session.tasks().status().kind == tasks::Status::Kind::lost);
  CHECK_FALSE(session.tasks().hides_loss());
}

TEST_CASE("Meeting the goal in free play earns nothing, even after Undo or a seek",
          "[task-player]") {
  Sim sim = safe_sim;
  sim.tasks = []() -> const tasks::Story& {
    static tasks::Story story = safe_story();
    story.steps[0].goal = [](const tasks::Attempt& attempt, const Safe& safe) {
      const tasks::Status status = open_the_safe(attempt, safe);
      return status.kind == tasks::Status::Kind::miss ? tasks::lost(safe_stuck) : status;
    };
    return story;
  };
  Session session{sim, 1};
  play::moves(session, "pull ... dial=7 pull ... pull ...");
  const TaskPlayer& player = session.tasks();
  session.navigator().act_in_task(&TaskPlayer::undo);
  REQUIRE(player.task().goal(player.attempt(), session.model()).kind == tasks::Status::Kind::won);
  const Timeline::Position end = session.timeline().position();
  for (const auto position : {Timeline::Position{}, end}) {
    session.timeline().go_to(position);
    REQUIRE_FALSE(session.advance(0));
  }
  CHECK(player.status().kind == tasks::Status::Kind::lost);
  CHECK_FALSE(session.tasks().record().has("open", StoryRecord::Flag::done));
}

TEST_CASE("A gesture cuts short the animation that it has to wait for",
          "[task-player][cross-sim]") {
  Session session{*find_sim("replica-repair"), 1};
  session.navigator().show_simulation();
  play::moves(session, "write +100");
  const Command compare{"compare", {}};
  CHECK(session.press(compare.id));  // a script still gets its error
  CHECK_FALSE(session.perform_gesture({&compare, 1}));
  CHECK(session.timeline().commands().back().command == compare);
}

TEST_CASE("No time is skipped for a control that waiting would not enable",
          "[task-player][cross-sim]") {
  Session session{*find_sim("cap-theorem"), 1};
  session.navigator().show_simulation();
  play::moves(session, "read-a +100");
  CHECK_FALSE(session.skip_until_enabled("heal"));
  CHECK(session.model().now() == 100ms);
}
