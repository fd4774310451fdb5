// What holds for every figure's goals. Each sim's own tests say how they are won and missed.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <set>

#include "figure_play.hpp"
#include "listener.hpp"
#include "sanitized.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/session/link.hpp"
#include "stage/session/link_format.hpp"
#include "stage/text/markup.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

// Each board as a book's column has it, at its tallest, and at its smallest.
constexpr ImVec2 sizes[] = {play::laptop_figure, {1000, 760}, {600, 336},
                            play::phone_figure,  {390, 560},  {335, 352}};

template <typename Check>
void for_each_goal(Check check) {
  for (const Sim* sim : tested_sims()) {
    if (!sim->is_specified) continue;
    REQUIRE(sim->goals);
    for (int number = 1; number <= Model::goal_count; ++number) {
      INFO(sim->id << ", goal " << number);
      check(*sim, number);
    }
  }
}

std::unique_ptr<Session> in_goal(const Sim& sim, int number) {
  auto session = play::open(sim, "");
  play::press(*session, std::string{session->model().goal_button(number).id});
  return session;
}

std::optional<Box> hand_in(const Scene& scene) {
  for (const Canvas::OccupiedArea& area : scene.occupied_areas()) {
    if (area.sign == Canvas::Sign::hand) return area.box;
  }
  return std::nullopt;
}

Canvas::Target invited_target(const Scene& scene) {
  const auto& targets = scene.targets();
  const auto found =
      std::find_if(targets.begin(), targets.end(), [](const auto& each) { return each.has_hand; });
  REQUIRE(found != targets.end());
  return *found;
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
    for (const GoalCard::Entry& goal : card.goals) CHECK_FALSE(goal.is_done);
  });
}

TEST_CASE("Links and Reset keep a goal, and Undo takes its start back", "[all-sims][goals]") {
  for_each_goal([](const Sim& sim, int number) {
    const auto session = in_goal(sim, number);
    CHECK(play::open(sim, play::link_to(*session))->model().goal_number() == number);
    session->simulation().undo();
    CHECK(session->model().goal_number() == 0);

    const auto reset = in_goal(sim, number);
    reset->clear_run();
    CHECK(reset->model().goal_number() == number);
  });
}

TEST_CASE("Starting a goal speaks its task, each time", "[all-sims][goals]") {
  for_each_goal([](const Sim& sim, int number) {
    const auto session = play::open(sim, "");
    play::Listener listener{*session};
    for (int time = 0; time < 2; ++time) {
      listener.offers.clear();
      play::press(*session, std::string{session->model().goal_button(number).id});
      listener.wait(10);
      REQUIRE_FALSE(listener.offers.empty());
      const std::string_view task = Presenter{*session}.goals().task.view();
      CHECK(listener.offers.front().find(task) != std::string::npos);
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
      if (figure.has_won()) CHECK(card.goals[*card.started].is_done);
      for (const GoalCard::Entry& goal : card.goals) {
        CHECK(goal.button->label.size() <= 32);
        if (goal.is_done) ticked.insert(goal.button->id);
        CHECK(goal.is_done == ticked.contains(goal.button->id));
      }
    };
    figure.start_goal(number);
    figure.play_at_random(static_cast<std::uint32_t>(number), MICROSIMS_SANITIZED ? 4 : 12);
  });
}

TEST_CASE("A goal's hand points at something that answers the first tap, on both boards",
          "[all-sims][goals]") {
  for_each_goal([](const Sim& sim, int number) {
    const auto session = in_goal(sim, number);
    REQUIRE_FALSE(session->advance(play::long_enough));
    const std::optional<Command> move = Presenter{*session}.invitation();
    // The page points at its own buttons and sliders.
    if (!move || session->find(move->id)->is_main) return;
    for (const ImVec2 size : sizes) {
      INFO(size.x << " x " << size.y);
      Watched watched{*session};
      watched.options.size = size;
      watched.frame();
      watched.frame(10);
      const Canvas::Target target = invited_target(watched.scene);
      const std::optional<Box> hand = hand_in(watched.scene);
      CHECK((hand && hand->overlaps(target.box)));

      const std::vector<Command> given = watched.click(target.box.center());
      if (target.kind == Canvas::Target::Kind::drag) {
        CHECK(watched.scene.pointer(scene_pane).gestures.picked == target.id);
      } else {
        CHECK((given.size() == 1 && given.front() == *move));
      }

      watched.options.for_print = true;
      watched.frame();
      CHECK_FALSE(hand_in(watched.scene).has_value());
    }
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
  CHECK_FALSE(figure.goals().verdict_of_free_play.empty());
  figure.use("clear-run");
  CHECK(figure.goals().verdict_of_free_play.empty());
  experiment();
  CHECK(figure.goals().verdict_of_free_play.empty());
  CHECK(figure.goals().next == 1U);
}

TEST_CASE("Reset makes a figure's run short enough to share again", "[all-sims][goals]") {
  for_each_goal([](const Sim& sim, int number) {
    if (number > 1) return;
    const auto session = play::open(sim, "");
    std::string query;
    for (std::size_t move = 0; move <= max_link_commands; ++move)
      play::press(*session, std::string{session->model().goal_button(number).id});
    REQUIRE(moment_query(*session, query));
    session->clear_run();
    CHECK_FALSE(moment_query(*session, query));
    CHECK(session->model().goal_number() == number);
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
