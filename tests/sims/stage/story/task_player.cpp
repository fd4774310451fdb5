// The hands-on story engine.

#include "stage/story/task_player.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "../session/safe.hpp"
#include "stage/story/story_json.hpp"
#include "stage/story/task_words.hpp"

using namespace microsims;

namespace {

using Flag = StoryRecord::Flag;

std::string safe_story_json(const Session& session) {
  Json json;
  write_story(json, session.tasks());
  return json.text();
}

void gesture(Session& session, std::initializer_list<Command> commands) {
  REQUIRE_FALSE(session.perform_gesture({commands.begin(), commands.size()}));
}

void drag(Session& session, std::string_view values) {
  session.run().begin_gesture();
  play::moves(session, values);
  session.run().end_gesture();
}

/// How many commands are left after each Undo.
std::vector<std::size_t> undo_all(Session& session) {
  std::vector<std::size_t> left;
  while (session.tasks().can_undo()) {
    session.navigator().act_in_task(&TaskPlayer::undo);
    left.push_back(session.timeline().commands().size());
  }
  return left;
}

}  // namespace

TEST_CASE("A goal is met by any route, and its result stands", "[task-player]") {
  Session session{safe_sim, 1};
  CHECK(session.timeline().commands().empty());
  CHECK(play::moves(session, "knock pull ...") == safe_stuck);
  CHECK(play::moves(session, "locks=2 dial=7 pull +999") == safe_stuck);
  CHECK(play::moves(session, "+1") == safe_open);
  play::moves(session, "dial=1 pull ...");
  CHECK(session.tasks().screen() == SafeScreen::result);
  CHECK(session.navigator().progress() == "1_open.o_open.d");
  REQUIRE_FALSE(session.seek(0.5));
  CHECK(session.tasks().screen() == SafeScreen::task);
}

TEST_CASE("Undo takes back a whole drag of a slider, but one press at a time", "[task-player]") {
  Session session{safe_sim, 1};
  play::moves(session, "knock knock");
  drag(session, "dial=1 dial=2 dial=3");
  drag(session, "dial=4 dial=5");
  // The run has only the last value of each drag.
  for (const std::size_t left : {3, 2, 1, 0, 0}) {
    session.navigator().act_in_task(&TaskPlayer::undo);
    CHECK(session.timeline().commands().size() == left);
  }
}

TEST_CASE("One gesture is one Undo", "[task-player]") {
  using Counts = std::vector<std::size_t>;
  Session session{safe_sim, 1};
  gesture(session, {{"knock", {}}, {"locks", 2.0}, {"dial", 1.0}});
  gesture(session, {{"dial", 2.0}});
  drag(session, "dial=3 dial=4");
  play::moves(session, "knock");
  CHECK(undo_all(session) == Counts{5, 4, 3, 0});

  // Commands that take the place of a gesture, after Undo or a seek, aren't part of it.
  play::moves(session, "knock knock");
  CHECK(undo_all(session) == Counts{1, 0});
  gesture(session, {{"knock", {}}, {"knock", {}}});
  session.timeline().go_to({0ms, 1});
  play::moves(session, "knock");
  CHECK(undo_all(session) == Counts{1, 0});

  const Command partly_invalid[] = {{"knock", {}}, {"dial", 99.0}, {"knock", {}}};
  CHECK(session.perform_gesture(partly_invalid));
  CHECK(session.timeline().commands().size() == 2);
  CHECK(undo_all(session) == Counts{0});
}

TEST_CASE("A gesture that changes an attacked design is one Undo too", "[task-player]") {
  Session session{safe_sim, 1};
  play::open_task(session, "defend");
  play::attack(session);
  gesture(session, {{"locks", 1.0}, {"locks", 3.0}});
  CHECK(undo_all(session) == std::vector<std::size_t>{0});
}

TEST_CASE("A budget counts each command of a gesture, and refuses the excess", "[task-player]") {
  const Command pulls[] = {{"pull", {}}, {"pull", {}}};
  Session session{safe_sim, 1};
  play::open_task(session, "crack");
  CHECK(session.perform_gesture(pulls));
  CHECK(session.tasks().status().kind != tasks::Status::Kind::lost);
  CHECK_THAT(safe_story_json(session),
             Catch::Matchers::ContainsSubstring(R"("budgetUsed":1,"budgetMost":1)"));
}

TEST_CASE("Undo takes a step that is only watched back to its question", "[task-player]") {
  Session session{safe_sim, 1};
  REQUIRE_FALSE(session.navigator().open_task("guess"));
  const std::string start = play::state(session.model());
  CHECK_FALSE(session.tasks().can_undo());
  play::do_it_for_me(session);
  REQUIRE(session.tasks().can_undo());
  session.navigator().act_in_task(&TaskPlayer::undo);
  CHECK(session.tasks().screen() == SafeScreen::question);
  CHECK(play::state(session.model()) == start);
}

TEST_CASE("The hand points at the first move of an untouched step, and nowhere else",
          "[task-player]") {
  Session session{safe_sim, 1};
  CHECK(session.tasks().hand() == Command{"dial", 7.0});
  play::moves(session, "knock");
  CHECK_FALSE(session.tasks().hand());
  for (const char* id : {"guess", "crack"}) {
    REQUIRE_FALSE(session.navigator().open_task(id));
    CHECK_FALSE(session.tasks().hand());
  }
  session.navigator().show_simulation();
  CHECK_FALSE(session.tasks().hand());
}

TEST_CASE("Hints stay open, and opening one keeps a loss on screen", "[task-player]") {
  using Catch::Matchers::ContainsSubstring;
  Session session{safe_sim, 1};
  play::open_task(session, "crack");
  session.navigator().act_in_task(&TaskPlayer::open_hint);
  play::moves(session, "pull ... pull ...");
  for (int press = 0; press < 3; ++press) session.navigator().act_in_task(&TaskPlayer::open_hint);
  CHECK_THAT(safe_story_json(session), ContainsSubstring(R"("tone":"lost")"));
  CHECK_FALSE(session.tasks().record().has("crack", Flag::shown));
  session.navigator().act_in_task(&TaskPlayer::restart);
  REQUIRE_FALSE(session.navigator().open_task("defend"));
  CHECK(session.tasks().hints().empty());
  REQUIRE_FALSE(session.navigator().open_task("crack"));
  CHECK_THAT(safe_story_json(session),
             ContainsSubstring(R"("hints":["Odd.","Prime."],"hasMoreHints":false)"));
}

TEST_CASE("The clock waits at a question, and only the first answer counts", "[task-player]") {
  Session session{safe_sim, 1};
  REQUIRE_FALSE(session.navigator().open_task("guess"));
  play::set(session, "pause", "false");
  CHECK_FALSE(session.tick(5));
  CHECK(session.tasks().locks("dial"));
  session.navigator().advance_story(0);
  play::watch(session);
  CHECK(task_words(session.tasks()).explanation == "It was 7.");
  session.reset();
  play::open_task(session, "guess");
  play::watch(session);
  CHECK(session.tasks().answer() == 1);
  CHECK(session.tasks().record().has("guess", Flag::wrong));
  CHECK_FALSE(session.tasks().record().has("guess", Flag::right));
}

TEST_CASE("An answer given after the result was seen doesn't count", "[task-player]") {
  Session session{safe_sim, 1};
  REQUIRE_FALSE(session.navigator().open_task("guess"));
  session.navigator().advance_story();
  play::watch(session);
  play::open_task(session, "guess");
  CHECK_FALSE(session.tasks().record().has("guess", Flag::right));
}

TEST_CASE("A puzzle is lost over its budget or with a locked control", "[task-player]") {
  for (const char* moves : {"pull ... dial=7 pull ...", "locks=2 dial=7 pull ..."}) {
    Session session{safe_sim, 1};
    play::open_task(session, "crack");
    play::moves(session, moves);
    CHECK(session.tasks().status().kind == tasks::Status::Kind::lost);
    CHECK_FALSE(session.tasks().record().has("crack", Flag::done));
    session.navigator().act_in_task(&TaskPlayer::restart);
    CHECK(play::moves(session, "dial=7 pull ...") == safe_open);
    CHECK(session.tasks().record().has("crack", Flag::scored));
  }
}

TEST_CASE("Two hints come before the solution, which costs the score but not the star",
          "[task-player]") {
  Session session{safe_sim, 1};
  play::open_task(session, "crack");
  for (const char* hint : {"Odd.", "Prime."}) {
    session.navigator().advance_story();
    CHECK(task_words(session.tasks()).hint == hint);
  }
  session.navigator().advance_story();
  play::moves(session,
              "dial=6 dial=7 ...");  // interrupting the solution doesn't make it the learner's
  CHECK(session.tasks().screen() == SafeScreen::result);
  CHECK_FALSE(session.tasks().record().has("crack", Flag::solved));
  session.navigator().act_in_task(&TaskPlayer::restart);
  play::moves(session, "dial=7 pull ...");
  CHECK(session.tasks().record().has("crack", Flag::solved));
  CHECK_FALSE(session.tasks().record().has("crack", Flag::scored));
}

TEST_CASE("A design counts once it has been attacked, and a change takes the attack back",
          "[task-player]") {
  Session session{safe_sim, 1};
  play::open_task(session, "defend");
  CHECK_FALSE(session.tasks().status().is_final());
  CHECK(play::attack(session) == safe_open);
  play::moves(session, "locks=3");
  CHECK(play::model_of<Safe>(session).dial == 0);
  CHECK(session.tasks().screen() == SafeScreen::task);
  CHECK(play::attack(session) == safe_stuck);
  CHECK(session.tasks().record().has("defend", Flag::scored));
  session.navigator().advance_story();
  CHECK(session.tasks().screen() == SafeScreen::finished);
}

TEST_CASE("A script can take the run to the Simulation view, where nothing counts",
          "[task-player]") {
  Session session{safe_sim, 1};
  play::open_task(session, "crack");
  play::moves(session, "dial=7");
  session.navigator().play_freely();
  session.navigator().advance_story();
  CHECK(play::model_of<Safe>(session).dial == 7);
  session.navigator().play_freely();
  play::moves(session, "pull ...");
  session.navigator().advance_story();
  CHECK(session.navigator().current_task() == "crack");
  CHECK(play::model_of<Safe>(session).dial == 0);
  CHECK_FALSE(session.tasks().record().has("crack", Flag::done));
}

TEST_CASE("A URL opens in the Simulation view unless it names a task that its run belongs to",
          "[task-player]") {
  for (const char* query :
       {"?dial=3", "?do=knock@0", "?explore=true", "?task=guess&do=knock@0&at=1"})
    CHECK(play::open(safe_sim, query)->tasks().screen() == SafeScreen::free);
  CHECK(play::open(safe_sim, "?dial=0&seed=5")->navigator().current_task() == "open");
  std::vector<std::string> warnings;
  CHECK(play::open(safe_sim, "?task=nothing", &warnings)->tasks().screen() == SafeScreen::free);
  CHECK(warnings.size() == 1);

  const auto session = play::open(safe_sim, "?task=defend");
  play::moves(*session, "locks=3");
  session->reset();
  CHECK(session->navigator().current_task() == "defend");
  CHECK(play::model_of<Safe>(*session).locks == 2);
}

TEST_CASE("A link that stops short of the solution earns nothing either", "[task-player]") {
  const auto session = play::open(safe_sim, "?task=crack&do=dial=7@0&at=0");
  CHECK(play::moves(*session, "pull ...") == safe_open);
  CHECK_FALSE(session->tasks().record().has("crack", Flag::solved));
  // A setting is no move, so it can't bring a puzzle any closer to its solution.
  CHECK(play::moves(*play::open(safe_sim, "?task=crack&dial=7"), "pull ...") == safe_stuck);
}

TEST_CASE("Progress is restored on another page, and malformed progress changes nothing",
          "[task-player]") {
  Session session{safe_sim, 1};
  for (const char* text : {"", "2_open", "1_Open", "1_open&x"})
    CHECK_FALSE(session.navigator().restore_progress(text, true));
  CHECK(session.navigator().progress() == "1_open.o");
  const std::string saved = "1_crack.o_open.d_guess.wd_defend.vds";
  REQUIRE(session.navigator().restore_progress(saved, true));
  CHECK(session.navigator().progress() == saved);
  REQUIRE(session.navigator().restore_progress("1_open_guess.r", false));
  CHECK(session.navigator().progress() == saved);
  session.reset();
  CHECK(session.navigator().current_task() == "open");
  CHECK(session.tasks().record().has("defend", Flag::solved));
}
