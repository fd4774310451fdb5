// The figure's three goals.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../sanitized.hpp"
#include "quorum_calculator/model/model.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/timeline/pacer.hpp"

using namespace microsims;

namespace {

namespace goal_words = quorum_calculator_texts;

// Makes the moves, and lets each one finish.
tasks::Status status_after(Session& session, std::string_view moves) {
  while (!moves.empty()) {
    play::perform(session, take_until(moves, ','));
    if (session.model().moving()) REQUIRE_FALSE(session.advance(play::long_enough));
  }
  return Presenter{session}.goals().status;
}

struct GoalRoute {
  std::string_view moves;
  Text verdict;
  tasks::Status::Kind kind;
};

// With this seed, a goal's first write reaches nodes 1, 2 and 4.
void check_routes(std::string_view goal, std::initializer_list<GoalRoute> routes) {
  for (const GoalRoute& route : routes) {
    INFO(route.moves);
    const auto session = play::open(*find_sim("quorum-calculator"), "");
    const tasks::Status status = status_after(*session, phrase({goal, ",", route.moves}));
    CHECK_THAT(status.sentence, play::HasSentence(route.verdict));
    CHECK(status.kind == route.kind);
  }
}

}  // namespace

TEST_CASE("The first goal takes a write and a read that returns it", "[quorum-calculator]") {
  using Kind = tasks::Status::Kind;
  check_routes(
      "goal-read-back",
      {{"simulate-write,simulate-read", goal_words::goal_overlapped, Kind::won},
       {"w=1,r=1,write-2,ask-2", goal_words::goal_unguaranteed, Kind::won},
       {"simulate-write,w=2,simulate-read", goal_words::goal_overlapped_earlier, Kind::won},
       {"w=1,write-1,w=3,ask-1,ask-2,ask-3", goal_words::goal_lucky_earlier, Kind::won},
       {"simulate-write", goal_words::goal_now_read, Kind::note},
       {"simulate-write,simulate-read,r=4", goal_words::goal_now_read, Kind::note},
       {"simulate-write,simulate-read,node-1-down=true", goal_words::goal_now_read, Kind::note},
       {"w=1,simulate-stale-read", goal_words::goal_missed_write, Kind::miss}});
  for (const char* moves : {"simulate-read", "w=5,node-1-down=true,simulate-write,simulate-read"}) {
    const auto session = play::open(*find_sim("quorum-calculator"), "?do=goal-read-back@0");
    CHECK(status_after(*session, moves).kind == Kind::none);
  }
}

TEST_CASE("The second goal takes a stale read, and says what prevents one", "[quorum-calculator]") {
  using Kind = tasks::Status::Kind;
  check_routes("goal-old-price",
               {{"r=2,ask-3,ask-5", goal_words::goal_stale, Kind::won},
                {"w=5,r=1,ask-3", goal_words::goal_stale_earlier, Kind::won},
                {"r=1,simulate-stale-read", goal_words::goal_pick_yourself, Kind::note},
                {"w=2,write-1,deliver-2,ask-3,ask-4,ask-5", goal_words::goal_stale, Kind::won},
                {"simulate-worst-read", goal_words::goal_cannot_miss, Kind::miss},
                {"w=5,simulate-write,simulate-read", goal_words::goal_cannot_miss, Kind::miss},
                {"r=2,ask-1,ask-5", goal_words::goal_pick_others, Kind::miss},
                {"w=2", goal_words::goal_write_again, Kind::note},
                {"let-them-arrive", goal_words::goal_write_again, Kind::note},
                {"r=2,deliver-5,ask-3,ask-5", goal_words::goal_write_again, Kind::note}});
}

TEST_CASE("The third goal is won by exactly the quorums that overlap and spare two replicas",
          "[quorum-calculator]") {
  for (int n = 3; n <= 7; ++n) {
    for (int w = 1; w <= n; ++w) {
      for (int r = 1; r <= n; ++r) {
        CAPTURE(n, w, r);
        const auto session = play::open(*find_sim("quorum-calculator"), "");
        const tasks::Status status = status_after(
            *session, phrase({"goal-survive,n=", n, ",w=", w, ",r=", r,
                              ",node-1-down=true,node-3-down=true,simulate-write,simulate-read"}));
        Text reason = n < 5 ? goal_words::goal_too_small : goal_words::goal_no_guarantee;
        if (w + r > n) reason = goal_words::goal_survived;
        if (r > n - 2) reason = goal_words::goal_no_reads;
        if (w > n - 2) reason = goal_words::goal_no_writes;
        CHECK_THAT(status.sentence, play::HasSentence(reason));
        CHECK((status.kind == tasks::Status::Kind::won) == (w + r > n && std::max(w, r) <= n - 2));
      }
    }
  }
}

TEST_CASE("The third goal counts only requests that met the crashes", "[quorum-calculator]") {
  using Kind = tasks::Status::Kind;
  check_routes("goal-survive",
               {{"node-1-down=true,node-2-down=true,n=6,w=4,r=3,simulate-write,simulate-read",
                 goal_words::goal_survived, Kind::won},
                {"node-1-down=true,node-4-down=true,n=3,n=5,simulate-write",
                 goal_words::goal_crash_first, Kind::note},
                {"w=3,r=3,simulate-write,simulate-read,node-1-down=true,node-2-down=true",
                 goal_words::goal_now_write, Kind::note},
                {"w=3,r=3,node-1-down=true,node-2-down=true,node-3-down=true,simulate-write",
                 goal_words::goal_two_are_enough, Kind::miss}});
}

TEST_CASE("Two goals keep N, W and R, and the third starts with W = N and R = 1",
          "[quorum-calculator]") {
  for (const distributed::Quorum quorum :
       {distributed::Quorum{3, 2, 2}, {5, 2, 2}, {5, 3, 2}, {5, 3, 3}, {7, 4, 4}}) {
    for (int goal = 1; goal <= 3; ++goal) {
      CAPTURE(quorum.n, quorum.w, goal);
      play::Figure figure{"quorum-calculator",
                          phrase({"?n=", quorum.n, "&w=", quorum.w, "&r=", quorum.r})};
      figure.start_goal(goal);
      const auto [n, w, r] = goal == 3 ? distributed::Quorum{quorum.n, quorum.n, 1} : quorum;
      CHECK(play::model_of<quorum_sim::QuorumCalculator>(figure.session()).quorum() ==
            distributed::Quorum{n, w, r});
      CHECK_THAT(figure.said(),
                 play::HasSentence(goal_words::new_cluster, {{"n", n}, {"w", w}, {"r", r}}));
    }
  }
}

TEST_CASE("No result or win outlives a change of the cluster, and each goal can be won afterward",
          "[quorum-calculator][at-random]") {
  constexpr std::string_view solutions[] = {
      "w=3,r=3,simulate-write,simulate-read", "w=1,r=1,write-1,ask-2",
      "n=6,w=3,r=4,node-2-down=true,node-6-down=true,simulate-write,simulate-read"};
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
    for (int goal = 1; goal <= 3; ++goal) {
      figure.play_at_random(3 * seed + static_cast<std::uint32_t>(goal), 12);
      figure.use("simulate-write");
      figure.start_goal(goal);
      CHECK_FALSE(figure.has_won());
      figure.use(solutions[goal - 1]);
      figure.settle();
      // The first goal keeps N, so its read can miss.
      CHECK(figure.has_won() == (goal > 1 || !figure.shows(goal_words::stale_stamp)));
    }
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
