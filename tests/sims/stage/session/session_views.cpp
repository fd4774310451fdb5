// The Story and Simulation views, and the runs that they keep.

#include <catch2/catch_test_macros.hpp>

#include "safe.hpp"

using namespace microsims;

namespace {

int dial_of(const Session& session) {
  return play::model_of<Safe>(session).dial;
}

int locks_of(const Session& session) {
  return play::model_of<Safe>(session).locks;
}

/// The safe, with a first step that has a setting.
const Sim& revised_safe_sim() {
  static const Sim revised = [] {
    Sim sim = safe_sim;
    sim.is_specified = true;
    sim.tasks = []() -> const tasks::Story& {
      static const tasks::Story story = [] {
        tasks::Story changed = safe_story();
        changed.steps.front().settings = "locks=2";
        return changed;
      }();
      return story;
    };
    return sim;
  }();
  return revised;
}

}  // namespace

TEST_CASE("Each view keeps its own run", "[views]") {
  Session session{safe_sim, 1};
  play::open_task(session, "defend");
  play::moves(session, "locks=3");
  session.navigator().show_simulation();
  CHECK(locks_of(session) == 1);
  CHECK_FALSE(session.navigator().has_changes_to_reset());
  play::moves(session, "dial=7 pull ...");
  play::set(session, "speed", "5");
  play::set(session, "pause", "true");
  play::set(session, "question", "why");
  const std::string link = play::link_to(session);

  session.navigator().show_story();
  CHECK(session.navigator().current_task() == "defend");
  CHECK((locks_of(session) == 3 && dial_of(session) == 0));
  CHECK((session.playback().speed() == 1 && !session.playback().paused()));
  CHECK(session.page().panel() == Panel::none);
  CHECK(play::attack(session) == safe_stuck);

  session.navigator().show_simulation();
  CHECK(play::link_to(session) == link);
  CHECK((session.playback().speed() == 5 && session.playback().paused()));
  session.navigator().show_story();
  CHECK(session.tasks().screen() == SafeScreen::result);
  CHECK(session.navigator().progress() == "1_defend.o_defend.dsc");
}

TEST_CASE("A script's pause applies to both views", "[views]") {
  Session session{safe_sim, 1};
  session.navigator().show_simulation();
  session.playback().pause(Playback::State::paused_by_script);
  session.navigator().show_story();
  CHECK(session.playback().paused());
  session.playback().resume();
  session.navigator().show_simulation();
  CHECK_FALSE(session.playback().paused());
}

TEST_CASE("An unfinished attempt is found as it was left, and a finished one starts over",
          "[views]") {
  Session session{safe_sim, 1};
  play::moves(session, "dial=3");
  REQUIRE_FALSE(session.navigator().go_to_task("crack"));
  play::moves(session, "dial=7");
  session.navigator().show_recap();
  REQUIRE_FALSE(session.navigator().go_to_task("open"));
  CHECK(dial_of(session) == 3);
  session.navigator().act_in_task(&TaskPlayer::undo);
  play::do_it_for_me(session);
  session.navigator().advance_story();
  play::do_it_for_me(session);
  session.navigator().advance_story();
  CHECK(play::moves(session, "pull ...") == safe_open);
  CHECK(session.tasks().record().has("crack", StoryRecord::Flag::scored));
  REQUIRE_FALSE(session.navigator().go_to_task("open"));
  CHECK_FALSE(session.tasks().has_moves());
}

TEST_CASE("Leaving a shown solution doesn't make it the learner's own", "[views]") {
  Session session{safe_sim, 1};
  play::open_task(session, "crack");
  session.navigator().act_in_task(&TaskPlayer::show_solution);
  session.navigator().show_simulation();
  CHECK_FALSE(session.tasks().is_performing());
  session.navigator().show_story();
  play::watch(session);
  CHECK(session.tasks().screen() == SafeScreen::result);
  CHECK_FALSE(session.tasks().record().has("crack", StoryRecord::Flag::solved));
}

TEST_CASE("Reset stays in its view, and leaves the other one alone", "[views]") {
  const auto session = play::open(safe_sim, "?dial=2");
  session->navigator().advance_story();
  play::moves(*session, "dial=5");
  session->navigator().show_simulation();
  play::moves(*session, "dial=9");
  session->reset();
  CHECK((session->simulation().is_on_screen() && dial_of(*session) == 2 &&
         !session->navigator().has_changes_to_reset()));
  session->navigator().show_story();
  CHECK(dial_of(*session) == 5);

  for (const bool is_at_recap : {false, true}) {
    Session plain{safe_sim, 1};
    plain.navigator().show_simulation();
    play::moves(plain, "dial=9");
    play::open_task(plain, "defend");
    if (is_at_recap) plain.navigator().show_recap();
    plain.reset();
    CHECK((plain.navigator().current_task() == "open" && dial_of(plain) == 0 &&
           locks_of(plain) == 1));
    plain.navigator().show_simulation();
    CHECK(dial_of(plain) == 9);
  }
}

TEST_CASE("The Simulation view doesn't inherit the settings of a link to a task", "[views]") {
  const auto session = play::open(safe_sim, "?locks=2&task=defend&do=locks=3@0&at=0");
  REQUIRE(session->navigator().current_task() == "defend");
  session->navigator().show_simulation();
  CHECK(locks_of(*session) == 1);
  session->reset();
  CHECK(locks_of(*session) == 1);
  session->navigator().show_story();
  session->reset();
  CHECK((session->navigator().current_task() == "defend" && locks_of(*session) == 2));
}

TEST_CASE("A script that opens a panel or hides the story keeps the run on screen", "[views]") {
  for (const bool hides : {false, true}) {
    Session session{safe_sim, 1};
    play::moves(session, "dial=4");
    REQUIRE_FALSE((hides ? session.offer_only("dial") : session.set("explore", true)));
    CHECK((session.simulation().is_on_screen() && dial_of(session) == 4));
  }
}

TEST_CASE("Progress restores the view", "[views]") {
  for (const std::string saved : {"1_crack.f", "1_crack.o", "1_end", "1_end.f"}) {
    for (const char* query : {"", "?story=1", "?task=defend"}) {
      INFO(query);
      const auto session = play::open(revised_safe_sim(), query);
      REQUIRE(session->navigator().restore_progress(saved, true));
      CHECK(session->navigator().progress() == saved);
      CHECK(session->simulation().is_on_screen() == saved.ends_with(".f"));
      CHECK(locks_of(*session) == 1);
    }
  }
}

TEST_CASE("A sim can open in the Simulation view, where commands finish no step", "[views]") {
  const auto session = play::open(revised_safe_sim(), "?seed=4");
  CHECK(locks_of(*session) == 1);
  play::moves(*session, "dial=7 pull ...");
  CHECK(session->navigator().progress() == "1_open.f");
  session->navigator().advance_story();
  CHECK((session->navigator().current_task() == "open" && dial_of(*session) == 0));
}

TEST_CASE("Only the story gets the settings of its first step", "[views]") {
  const Sim& sim = revised_safe_sim();
  CHECK(locks_of(Session{sim, 1}) == 2);
  for (const char* query : {"?story=1", "?task=open", "?figure=1", "?guide=1&speed=2",
                            "?story=1&dial=0", "?story=1&dial=3&locks=3"}) {
    INFO(query);
    const auto session = play::open(sim, query);
    CHECK((session->navigator().current_task() == "open" && locks_of(*session) == 2));
    play::moves(*session, "knock");
    CHECK(locks_of(*play::open(sim, play::link_to(*session))) == 2);
    session->reset();
    CHECK((session->navigator().current_task() == "open" && locks_of(*session) == 2));
    session->navigator().show_simulation();
    CHECK(locks_of(*session) == (std::string_view{query}.ends_with("locks=3") ? 3 : 1));
  }
  for (const char* query : {"", "?story=0", "?story=1&explore=true", "?story=1&do=knock@0"}) {
    INFO(query);
    const auto session = play::open(sim, query);
    CHECK((session->simulation().is_on_screen() && locks_of(*session) == 1));
    session->navigator().show_story();
    CHECK(locks_of(*session) == 2);
  }
}

TEST_CASE("A run with other settings than its task's opens in the Simulation view", "[views]") {
  CHECK(
      play::open(safe_sim, "?locks=1&task=defend&do=locks=3@0&at=0")->simulation().is_on_screen());
}
