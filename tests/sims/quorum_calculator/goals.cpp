// The figure's first goal, and the links into goals that earlier releases stored. story.cpp has the other two.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../sanitized.hpp"
#include "quorum_calculator/model/model.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/session/session_builder.hpp"
#include "stage/timeline/commands.hpp"
#include "stage/timeline/pacer.hpp"

using namespace microsims;

namespace {

namespace goal_words = quorum_calculator_texts;

// Starts the first goal, makes the moves, and lets each one finish.
tasks::Status status_after(std::string_view moves) {
  play::Figure figure{"quorum-calculator", "", play::undrawn_figure};
  figure.start_goal(1);
  while (!moves.empty()) {
    figure.use(take_until(moves, ','));
    figure.settle();
  }
  return figure.verdict();
}

struct GoalRoute {
  std::string_view moves;
  Text verdict;
  tasks::Status::Kind kind;
};

void check_routes(std::initializer_list<GoalRoute> routes) {
  for (const GoalRoute& route : routes) {
    INFO(route.moves);
    const tasks::Status status = status_after(route.moves);
    CHECK_THAT(status.sentence, play::HasSentence(route.verdict));
    CHECK(status.kind == route.kind);
  }
}

std::unique_ptr<Session> open_stored(std::string_view release, std::string_view moves) {
  auto session = std::make_unique<Session>(*find_sim("quorum-calculator"), 1);
  (void)SessionBuilder{*session}.open(
      phrase({"n=3&w=2&r=2&seed=1&link-version=", release, "&do=", moves, "&at=9"}));
  return session;
}

}  // namespace

TEST_CASE("The first goal takes a write and a read that returns it", "[quorum-calculator]") {
  using Kind = tasks::Status::Kind;
  check_routes(
      {{"simulate-write,simulate-read", goal_words::goal_overlapped, Kind::won},
       {"w=1,r=1,write-2,ask-2", goal_words::goal_unguaranteed, Kind::won},
       {"simulate-write,w=2,simulate-read", goal_words::goal_overlapped_earlier, Kind::won},
       {"w=1,write-1,w=3,ask-1,ask-2,ask-3", goal_words::goal_lucky_earlier, Kind::won},
       {"simulate-write", goal_words::goal_now_read, Kind::note},
       {"simulate-write,simulate-read,r=4", goal_words::goal_now_read, Kind::note},
       {"simulate-write,simulate-read,node-1-down=true", goal_words::goal_now_read, Kind::note},
       {"w=1,simulate-stale-read", goal_words::goal_missed_write, Kind::miss}});
  for (const char* moves : {"simulate-read", "w=5,node-1-down=true,simulate-write,simulate-read"})
    CHECK(status_after(moves).kind == Kind::none);
}

TEST_CASE("A stored link into the first goal starts the cluster over", "[quorum-calculator]") {
  const auto session = open_stored(
      "0.13.0", "simulate-write@0,node-1-down=true@3,goal-read-back@3,leave-goal@3,ask-1@3");
  const auto& outcome = play::model_of<quorum_sim::QuorumCalculator>(*session).outcome();
  CHECK((outcome.latest_version == 1 && outcome.down == 0));
  CHECK(outcome.journal.picked == std::vector{0});
  CHECK(session->timeline().unmade_until(session->timeline().end()).empty());
}

TEST_CASE("A stored link into a retired goal keeps its quorums, and names the goal",
          "[quorum-calculator]") {
  const auto check = [](std::string_view release, std::string_view goal, distributed::Quorum quorum,
                        int version) {
    CAPTURE(release, goal);
    const auto session = open_stored(release, phrase({goal, "@0"}));
    const auto& model = play::model_of<quorum_sim::QuorumCalculator>(*session);
    CHECK(model.quorum() == quorum);
    CHECK(model.outcome().latest_version == version);
    const auto unmade = session->timeline().unmade_until(session->timeline().end());
    REQUIRE(unmade.size() == 1);
    CHECK(unmade[0].command.id == goal);
  };
  check("0.12.0", "goal-old-price", {5, 3, 3}, 2);
  check("0.12.0", "goal-survive", {4, 3, 2}, 1);
  check("0.13.0", "goal-old-price", {3, 2, 2}, 2);
  check("0.13.0", "goal-survive", {3, 3, 1}, 1);
}

TEST_CASE("No result or win outlives a change of the cluster, and the goal can be won afterward",
          "[quorum-calculator][at-random]") {
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 3 : 12); ++seed) {
    play::Figure figure{"quorum-calculator", phrase({"?seed=", seed})};
    figure.controls.emplace_back("clear-run");
    bool has_changed = false;  // since the last request, which was over by then
    bool was_moving = false;
    figure.after_command = [&](const Command& command) {
      has_changed = command.id.ends_with("-down") && !was_moving;
      if (command.id == "n" || command.id == "w" || command.id == "r")
        CHECK_FALSE(figure.has_won());
    };
    figure.check = [&] {
      was_moving = figure.session().model().moving();
      if (!has_changed) return;
      CHECK_FALSE(figure.has_won());
      for (const Text result :
           {goal_words::acknowledged, goal_words::stale_stamp, goal_words::in_both})
        CHECK_FALSE(figure.shows(result));
    };
    figure.start_goal(1);
    figure.play_at_random(seed, 36);
    figure.use("n=6,w=3,r=4");
    CHECK_FALSE(figure.has_won());
    figure.use("simulate-write,simulate-read");
    figure.settle();
    CHECK(figure.has_won());
  }
}

TEST_CASE("A press on a disabled control finishes a write, but not the run of a stale read",
          "[quorum-calculator]") {
  for (const bool is_run : {false, true}) {
    quorum_sim::QuorumCalculator model{1};
    play::set(model, "r", "2");
    play::press(model, is_run ? "simulate-stale-read" : "simulate-write");
    REQUIRE_FALSE(model.controls().find("let-them-arrive")->is_enabled());
    CHECK(animation_before(model, "let-them-arrive").has_value() != is_run);
  }
}

TEST_CASE("No request keeps the reader waiting for more than three seconds",
          "[quorum-calculator]") {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    for (const char* request : {"simulate-write", "simulate-read", "simulate-stale-read"}) {
      CAPTURE(seed, request);
      quorum_sim::QuorumCalculator model{seed};
      play::set(model, "r", "2");
      play::press(model, request);
      Pacer pacer{play::narrated(model).narrator};
      constexpr double frame = 0.02;
      double owed_ms = 0;
      for (int frames = 0; frames < 150 && model.moving(); ++frames) {
        owed_ms +=
            pacer.allow(model, frame, 1000 * frame * model.time_scale(), Milliseconds::max());
        owed_ms -= static_cast<double>(model.run(Milliseconds{static_cast<int>(owed_ms)}).count());
      }
      CHECK_FALSE(model.moving());
    }
  }
}
