// What holds for every figure's goals. Each sim's own tests say how they are won and missed.

#include <catch2/catch_test_macros.hpp>
#include <set>

#include "figure_play.hpp"
#include "listener.hpp"
#include "sanitized.hpp"
#include "stage/link/link_format.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/session/link.hpp"
#include "stage/text/markup.hpp"
#include "task_walk.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

template <typename Check>
void for_each_goal(Check check) {
  for (const Sim* sim : tested_sims()) {
    if (!sim->is_specified) continue;
    REQUIRE(sim->goals);
    for (int number = 1; number <= static_cast<int>(tasks::Goals::count); ++number) {
      INFO(sim->id << ", goal " << number);
      check(*sim, number);
    }
  }
}

std::unique_ptr<Session> in_goal(const Sim& sim, int number) {
  auto session = play::open(sim, "");
  session->goals().start(static_cast<std::size_t>(number - 1));
  return session;
}

}  // namespace

TEST_CASE("A figure opens in free play, and offers its first goal", "[all-sims][goals]") {
  for (const Sim* sim : tested_sims()) {
    INFO(sim->id);
    const auto session = play::open(*sim, "");
    const GoalCard card = Presenter{*session}.goals();
    CHECK(card.goals.empty() == !sim->is_specified);
    if (!sim->is_specified) continue;
    CHECK_FALSE(card.started);
    CHECK(card.next == 0U);
    REQUIRE_FALSE(session->offer_only("first"));
    CHECK(Presenter{*session}.goals().goals.empty());
  }
}

TEST_CASE("Doing nothing meets no goal", "[all-sims][goals]") {
  for_each_goal([](const Sim& sim, int number) {
    const auto session = in_goal(sim, number);
    REQUIRE_FALSE(session->advance(play::long_enough));
    const GoalCard card = Presenter{*session}.goals();
    CHECK(card.started == static_cast<std::size_t>(number - 1));
    CHECK_FALSE(card.status.is_final());
    if (number > 1) CHECK_FALSE(session->tasks().status().is_final());
    for (const GoalCard::Entry& goal : card.goals) CHECK_FALSE(goal.is_done);
  });
}

TEST_CASE("Leaving a goal brings back the figure as it was, and the story keeps its place",
          "[all-sims][goals]") {
  for_each_goal([](const Sim& sim, int number) {
    const auto session = play::open(sim, "");
    distributed::Generator rng{static_cast<std::uint64_t>(number)};
    for (int move = 0; move < 6; ++move) {
      play::use_any(*session, rng);
      REQUIRE_FALSE(session->advance(0.7));
    }
    const std::string link = play::link_to(*session);
    const std::string progress = session->navigator().progress();
    session->goals().start(static_cast<std::size_t>(number - 1));
    CHECK(session->navigator().progress() == progress);
    if (number > 1) play::use_any(*session, rng);
    session->goals().leave();
    CHECK(play::link_to(*session) == link);
    CHECK(session->simulation().can_undo());
    session->navigator().show_story();
    CHECK(session->tasks().index() == 0);
    CHECK(Presenter{*session}.goals().goals.empty());
  });
}

TEST_CASE("A task is finished once, wherever it was played", "[all-sims][goals]") {
  for_each_goal([](const Sim& sim, int number) {
    if (number == 1) return;
    const auto index = static_cast<std::size_t>(number - 1);
    const std::string_view id = sim.goals().tasks[index - 1];
    const bool is_puzzle = sim.tasks().is_puzzle(sim.tasks().index_of(id));
    const auto session = in_goal(sim, number);
    REQUIRE(session->navigator().current_task() == id);
    play::do_it_for_me(*session);
    CHECK(Presenter{*session}.goals().goals[index].is_done != is_puzzle);

    const auto later = play::open(sim, "");
    REQUIRE(later->navigator().restore_progress(phrase({"1__", id, ".ds"}), false));
    CHECK(Presenter{*later}.goals().goals[index].is_done);
  });
}

TEST_CASE("Starting the first goal speaks its task, each time", "[all-sims][goals]") {
  for_each_goal([](const Sim& sim, int number) {
    if (number > 1) return;
    const auto session = play::open(sim, "");
    play::Listener listener{*session};
    for (int time = 0; time < 2; ++time) {
      listener.offers.clear();
      session->goals().start(0);
      listener.wait(10);
      REQUIRE_FALSE(listener.offers.empty());
      const std::string_view task = Presenter{*session}.goals().task.view();
      CHECK(listener.offers.front().find(task) != std::string::npos);
      session->goals().leave();
      listener.wait(10);
    }
  });
}

TEST_CASE("A goal's words fit its card, and a tick is never taken back",
          "[all-sims][goals][at-random]") {
  for_each_goal([](const Sim& sim, int number) {
    play::Figure figure{sim.id};
    std::set<std::string> ticked;
    figure.check = [&] {
      const GoalCard card = figure.goals();
      CHECK(card.task.view().size() <= 120);
      CHECK(card.status.sentence.size() <= 120);
      CHECK(card.status.sentence == without_markup(card.status.sentence));
      if (figure.has_won()) CHECK(card.goals[card.started.value_or(0)].is_done);
      for (const GoalCard::Entry& goal : card.goals) {
        CHECK(goal.title.view().size() <= 32);
        if (goal.is_done) ticked.emplace(goal.id);
        CHECK(goal.is_done == ticked.contains(std::string{goal.id}));
      }
    };
    figure.start_goal(number);
    figure.play_at_random(static_cast<std::uint32_t>(number), MICROSIMS_SANITIZED ? 4 : 12);
  });
}

TEST_CASE("The first goal's hand points at a main button until the reader has moved",
          "[all-sims][goals]") {
  for_each_goal([](const Sim& sim, int number) {
    if (number > 1) return;
    const auto session = in_goal(sim, number);
    const Command move = Presenter{*session}.invitation().value_or(Command{});
    REQUIRE(session->find(move.id));
    CHECK(session->find(move.id)->is_main);
    play::press(*session, move.id);
    REQUIRE_FALSE(session->advance(play::long_enough));
    CHECK_FALSE(Presenter{*session}.invitation());
  });
}

TEST_CASE("The specified experiment gets its verdict without Start, once", "[goals][cross-sim]") {
  play::Figure figure{"quorum-calculator"};
  const auto experiment = [&] {
    for (const char* button : {"simulate-write", "simulate-read"}) {
      figure.use(button);
      figure.settle();
    }
  };
  experiment();
  CHECK(figure.has_won());
  figure.use("clear-run");
  CHECK_FALSE(figure.goals().started);
  experiment();
  CHECK_FALSE(figure.goals().started);
  CHECK(figure.goals().next == 1U);
}

TEST_CASE("Reset makes a figure's run short enough to share again", "[all-sims][goals]") {
  for_each_goal([](const Sim& sim, int number) {
    if (number > 1) return;
    const auto session = play::open(sim, "");
    std::string query;
    distributed::Generator rng{1};
    while (session->timeline().commands().size() <= max_link_commands) {
      play::use_any(*session, rng);
      REQUIRE_FALSE(session->advance(0.1));
    }
    REQUIRE(moment_query(*session, query));
    session->clear_run();
    CHECK_FALSE(moment_query(*session, query));
  });
}

TEST_CASE("Undo returns to the pause of a link", "[goals][cross-sim]") {
  const auto session = play::open(*find_sim("split-brain-scenario"), "do=partition@0&at=2");
  REQUIRE(session->playback().paused());
  play::press(*session, "heal");
  REQUIRE_FALSE(session->playback().paused());
  session->simulation().undo();
  CHECK(session->playback().paused());
}
