// Long work: how jobs nest and stop, and that doing one in steps changes nothing but when it ends.

#include "stage/session/work.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../../play.hpp"
#include "../../random_input.hpp"
#include "../../sanitized.hpp"
#include "../../tested_sims.hpp"
#include "counter.hpp"
#include "random/distributions.hpp"

using namespace microsims;

namespace {

// Writes its letter to a log at each step, and a "!" if it is stopped.
struct LetterJob : Job {
  LetterJob(std::string& to, char its_letter, int count)
      : log(to), letter(its_letter), left(count) {}
  bool step() override {
    log += letter;
    if (const auto action = std::exchange(at_first_step, {})) action();
    return --left > 0;
  }
  double progress() const override { return 0; }
  void stop() override { log += '!'; }

  std::string& log;
  char letter;
  int left;
  Callback<void()> at_first_step;
};

// Gives a command as a page does for its reader.
template <typename Give>
void as_reader(Session& session, Give give) {
  session.work().set_may_wait(true);
  give();
  session.work().set_may_wait(false);
}

std::string whole_run(const Session& session) {
  return phrase({play::link_to(session), " to ", session.timeline().end().at.count(), "\n",
                 play::all_of(play::narrated(session)), session.simulation().notice(),
                 session.playback().paused() ? " paused" : ""});
}

// A move, a changed setting, a wait, a jump or Undo. The same draws give the same command.
void act_on_run(Session& session, distributed::Generator rng) {
  const auto draw = [&](std::size_t bound) {
    return distributed::uniform_below(rng, static_cast<std::uint32_t>(bound));
  };
  const std::uint32_t kind = draw(10);
  if (kind < 5) {
    const std::vector<const Control*> usable = play::usable_in_run(session);
    const Control& control = *usable[draw(usable.size())];
    const Command command{control.id, play::random_value(control, draw)};
    (void)session.perform_gesture({&command, 1});
  } else if (kind < 8) {
    (void)session.advance(draw(4000) / 1000.0);
  } else if (kind < 9) {
    (void)session.seek(draw(static_cast<std::size_t>(session.timeline().end().at.count()) + 1) /
                       1000.0);
  } else {
    session.simulation().undo();
  }
}

}  // namespace

TEST_CASE("A job is finished at once unless it may wait, and waits for any that it starts",
          "[work]") {
  std::string log;
  Work work;
  work.start(std::make_unique<LetterJob>(log, 'a', 2));
  CHECK((log == "aa" && !work.is_pending()));

  log.clear();
  work.set_may_wait(true);
  auto outer = std::make_unique<LetterJob>(log, 'a', 2);
  outer->at_first_step = [&work, &log] { work.start(std::make_unique<LetterJob>(log, 'b', 2)); };
  work.start(std::move(outer));
  CHECK(log.empty());
  SECTION("To the end") {
    work.finish();
    CHECK(log == "abba");
  }
  SECTION("Replaced") {
    CHECK(work.step());
    work.start(std::make_unique<LetterJob>(log, 'c', 1));
    CHECK_FALSE(work.step());
    CHECK(log == "a!!c");
  }
}

TEST_CASE("Replays, jumps and Undo end the same in steps, and change nothing until they end",
          "[work]") {
  int waits = 0;
  for (const Sim* sim : tested_sims()) {
    if (sim->starts_runs_afresh) continue;  // it has no replays or Undo
    INFO(sim->id);
    const auto at_once = play::open(*sim, "story=0");
    const auto in_steps = play::open(*sim, "story=0");
    for (std::uint32_t turn = 0; turn < (MICROSIMS_SANITIZED ? 12U : 40U); ++turn) {
      INFO(turn);
      const distributed::Generator rng{turn};
      const std::string before = whole_run(*in_steps);
      act_on_run(*at_once, rng);
      as_reader(*in_steps, [&] { act_on_run(*in_steps, rng); });
      if (in_steps->work().step()) {
        ++waits;
        in_steps->work().stop();
        REQUIRE(whole_run(*in_steps) == before);
        as_reader(*in_steps, [&] { act_on_run(*in_steps, rng); });
      }
      for (Work& work = in_steps->work(); work.step();)
        REQUIRE((work.progress() >= 0 && work.progress() <= 1));
      REQUIRE(whole_run(*in_steps) == whole_run(*at_once));
    }
  }
  CHECK(waits > 0);
}

TEST_CASE("No step of a jump or of Undo simulates more than a slice", "[work]") {
  const Sim sim = play::sim_of_model<Counter>("counter");
  const auto session = play::open(sim, "do=double@0,double@20000.5&at=20001");
  SECTION("A jump") {
    as_reader(*session, [&] { REQUIRE_FALSE(session->seek(15000.5)); });
  }
  SECTION("Undo") {
    as_reader(*session, [&] { session->simulation().undo(); });
  }
  int steps = 0;
  for (bool has_more = true; has_more; ++steps) {
    CHECK(session->timeline().now() == 20001s);
    Counter::simulated = 0ms;
    has_more = session->work().step();
    CHECK(Counter::simulated <= Timeline::slice);
  }
  CHECK(steps > 1);
  CHECK(session->timeline().now() < 20001s);
}

TEST_CASE("Pausing leaves work alone, and whatever changes the run stops it", "[work]") {
  const Sim sim = play::sim_of_model<Counter>("counter");
  const auto session = play::open(sim, "do=double@0&at=100");
  as_reader(*session, [&] { REQUIRE_FALSE(session->seek(50.5)); });
  play::set(*session, "pause", "true");
  CHECK(session->press("nothing"));
  CHECK(session->work().is_pending());

  SECTION("A move") {
    play::press(*session, "double");
  }
  SECTION("Time") {
    REQUIRE_FALSE(session->advance(1));
  }
  SECTION("Another jump") {
    REQUIRE_FALSE(session->seek(99));
  }
  SECTION("Reset") {
    session->reset();
  }
  CHECK_FALSE(session->work().is_pending());
  CHECK(session->timeline().now() != 50500ms);
}

TEST_CASE("A drag whose replays overtake each other is one Undo, however late the last one ends",
          "[work][cross-sim]") {
  const auto session = play::open(*find_sim("sharding-strategies"), "story=0");
  play::perform(*session, "add-shard");
  const std::string before = play::link_to(*session);
  session->run().begin_gesture();
  for (const char* strategy : {"directory", "range", "directory"}) {
    as_reader(*session,
              [&] { REQUIRE_FALSE(session->change_setting("strategy", std::string{strategy})); });
    REQUIRE(session->work().step());
  }
  session->run().end_gesture();
  session->work().finish();
  CHECK(play::link_to(*session) != before);
  session->simulation().undo();
  CHECK(play::link_to(*session) == before);
}

TEST_CASE("A copy of a model has controls of its own, however it is made", "[model]") {
  const Counter original{1};
  const Counter copy{original};  // NOLINT(performance-unnecessary-copy-initialization)
  play::press(copy, "double");
  CHECK(copy.controls().find("add")->number() == 2);
  CHECK(original.controls().find("add")->number() == 1);
}
