// The three goals, and results that stay true whatever the reader does.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../sanitized.hpp"
#include "../set_up.hpp"
#include "replication_topology_comparison/model/model.hpp"
#include "stage/model/words.hpp"

using namespace microsims;

namespace {

namespace texts = replication_topology_comparison_texts;

class GoalFigure : public play::Figure {
 public:
  GoalFigure() : Figure("replication-topology-comparison") {}

  const ReplicationTopologyComparison& model() const {
    return play::model_of<ReplicationTopologyComparison>(session());
  }
  /// Waits after each group of commands. Spaces separate the groups.
  void play(std::string_view moves) {
    while (!moves.empty()) {
      use(take_until(moves, ' '));
      settle();
    }
  }
  std::string verdict() const { return goals().status.sentence; }
};

// Each goal has to set its scene up after any of these.
constexpr const char* earlier_play[] = {
    "topology=leaderless", "replication=synchronous,test-conflicts",
    "node-1=false,node-2=false,node-3=false,simulate-write", "cable-cut=true,goal-survive"};

void check_routes(int goal, std::initializer_list<std::pair<const char*, Text>> routes, Text win,
                  Text other_win = {}) {
  for (const char* before : earlier_play) {
    for (const auto& [moves, verdict] : routes) {
      INFO(before << ", then " << moves);
      GoalFigure figure;
      figure.use(before);
      figure.start_goal(goal);
      figure.settle();
      figure.play(moves);
      CHECK_THAT(figure.verdict(), play::HasSentence(verdict));
      CHECK(figure.has_won() ==
            (verdict.view() == win.view() || verdict.view() == other_win.view()));
    }
  }
}

void check_cells_against_new_tests(const ReplicationTopologyComparison& model) {
  for (const TrialKind row : all_trials) {
    if (!model.results(row) || (model.trial() && model.trial()->kind == row)) continue;
    const auto copy = model.copy();
    auto& tested = static_cast<ReplicationTopologyComparison&>(*copy);
    // In the later goals, the latency row starts a drill instead.
    if (row == TrialKind::latency && model.goal() >= TopologyGoal::lose) {
      if (model.drill() != Drill::none) continue;
      play::press(tested, "leave-goal");
    }
    play::press(tested, trial_button(row));
    tested.advance(play::long_enough);
    for (std::size_t i = 0; i < all_topologies.size(); ++i) {
      const TrialResult& shown = (*model.results(row))[i];
      const TrialResult& now = (*tested.results(row))[i];
      CHECK(std::tuple{shown.ending, shown.latency, shown.busiest, shown.missing} ==
            std::tuple{now.ending, now.latency, now.busiest, now.missing});
    }
  }
}

void check_verdict_against_clusters(const GoalFigure& figure) {
  const ReplicationTopologyComparison& model = figure.model();
  const auto& single = model.clusters().single();
  if (!figure.has_won() || model.goal() == TopologyGoal::compare) return;
  if (model.goal() == TopologyGoal::lose) {
    CHECK((single.writes().front().confirmed && single.writes().front().lost));
    return;
  }
  CHECK(model.rules().replication == Replication::majority);
  CHECK((!model.is_up(0) && !model.is_up(1) && single.live() == 3));
  CHECK(model.ledger(Topology::single_leader).balance(single.leader()) == 200);
}

}  // namespace

TEST_CASE("The first goal takes four tests, whose writes count",
          "[replication-topology-comparison][goals]") {
  const std::string writes =
      "topology=single-leader,simulate-write topology=multi-leader,simulate-write "
      "topology=leaderless,simulate-write";
  const std::string tests = "test-latency,test-reads,test-conflicts,test-geography";
  const std::string writes_first = writes + " " + tests;
  check_routes(1,
               {{writes_first.c_str(), texts::goal_compared},
                {tests.c_str(), texts::goal_compared},
                {writes.c_str(), texts::goal_untested},
                {"simulate-write test-latency", texts::goal_untested},
                {"test-conflicts simulate-write", texts::goal_untested},
                {"simulate-write", texts::goal_unwritten}},
               texts::goal_compared);
}

TEST_CASE("The second goal takes a failover to a node without the write",
          "[replication-topology-comparison][goals]") {
  check_routes(
      2,
      {{"node-1=false", texts::goal_lost_alone},
       {"test-reads simulate-write node-5=false node-1=false", texts::goal_lost_alone},
       {"replication=semi-synchronous node-1=false node-2=false", texts::goal_lost_with_copy},
       {"replication=semi-synchronous node-1=false", texts::goal_leader_has_it},
       {"node-3=false", texts::goal_leader_has_it},
       {"node-2=false,node-3=false,node-1=false", texts::goal_still_on_disk},
       {"node-1=false,node-1=true", texts::goal_copies_went_out},
       {"replication=majority node-1=false", texts::goal_cannot_lose},
       {"test-conflicts", texts::goal_elsewhere}},
      texts::goal_lost_alone, texts::goal_lost_with_copy);
}

TEST_CASE("Only a majority keeps a write through two crashes and accepts the next",
          "[replication-topology-comparison][goals]") {
  check_routes(
      3,
      {{"replication=majority crash-two", texts::goal_survived},
       {"replication=majority,crash-two", texts::goal_survived},
       {"replication=semi-synchronous,crash-two", texts::goal_too_few_copies},
       {"crash-two replication=majority node-1=false node-2=false", texts::goal_survived},
       {"crash-two", texts::goal_too_few_copies},
       {"replication=semi-synchronous node-1=false node-2=false", texts::goal_too_few_copies},
       {"replication=synchronous crash-two", texts::goal_blocked},
       {"replication=synchronous crash-two node-1=true,node-2=true", texts::goal_elsewhere},
       {"replication=majority node-5=false crash-two", texts::goal_too_many_crashes}},
      texts::goal_survived);
}

TEST_CASE("The price in the last verdict is the panel's latency, which no rating stands beside",
          "[replication-topology-comparison][goals]") {
  GoalFigure figure;
  figure.play("goal-survive replication=majority");
  CHECK(std::ranges::count(figure.labels(), ms_text(52)) == 2);  // the leaders' cells
  CHECK_FALSE(figure.shows(texts::score_single_latency));
  figure.play("crash-two");
  CHECK_THAT(figure.verdict(), play::HasSentence(texts::goal_survived,
                                                 {{"time", ms_text(52)}, {"least", ms_text(20)}}));
  CHECK_FALSE(std::ranges::count(figure.labels(), ms_text(52)));
  CHECK(figure.shows(fill(texts::cell_earlier, {{"time", ms_text(52)}})));
  figure.play("leave-goal");
  CHECK(figure.shows(texts::score_single_latency));
}

TEST_CASE("A balance that includes a blocked write has a question mark",
          "[replication-topology-comparison][goals]") {
  GoalFigure figure;
  figure.play("goal-survive replication=synchronous crash-two");
  CHECK(std::ranges::count(figure.labels(), "$200?") == 6);
  CHECK(std::ranges::count(figure.labels(), "$200") == 3);  // Leaderless has its quorum
  CHECK(std::ranges::count(figure.labels(), texts::cell_blocked.view()) == 2);
  figure.play("leave-goal node-5=false simulate-write");
  CHECK(std::ranges::count(figure.labels(), "$100?") == 4);
  figure.play("node-5=true");
  CHECK(std::ranges::count(figure.labels(), "$100") == 5);
}

TEST_CASE("Simulate Write has a spoken result within three seconds",
          "[replication-topology-comparison][goals]") {
  for (const Topology topology : all_topologies) {
    for (const auto& mode : texts::modes) {
      for (const int seed : {1, 2, 3}) {
        const std::string query =
            phrase({"?topology=", id_of(topology), "&replication=", mode.id, "&seed=", seed});
        const auto session = play::open(*find_sim("replication-topology-comparison"), query);
        // The two leaders take turns.
        for (const int write : {1, 2}) {
          INFO(query << ", write " << write);
          play::perform(*session, "simulate-write");
          int frames = 0;
          for (; frames < 500 && session->narrator().response(session->model()) == ""; ++frames)
            session->tick(0.02);
          CHECK((frames > 50));
          CHECK(frames <= 150);
          REQUIRE_FALSE(session->advance(play::long_enough));
        }
      }
    }
  }
}

TEST_CASE("Each replica that a leader waits for adds to its latency",
          "[replication-topology-comparison][goals]") {
  GoalFigure figure;
  figure.play("goal-survive");
  for (const auto& [mode, latency] :
       {std::pair{"semi-synchronous", 48}, {"majority", 52}, {"synchronous", 60}}) {
    figure.play(phrase({"replication=", mode}));
    CHECK(play::figure(figure.model(), "clientLatencyMs") == latency);
  }
}

TEST_CASE("No result or verdict outlives its conditions, whatever is pressed",
          "[replication-topology-comparison][goals][at-random]") {
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1U : 9U); ++seed) {
    GoalFigure figure;
    figure.start_goal(static_cast<int>(1 + seed % 3));
    figure.controls.insert(figure.controls.end(), {"replication", "conflicts", "w", "r"});
    if (seed % 2 == 0) figure.controls.push_back("clear-run");
    figure.check = [&] {
      check_cells_against_new_tests(figure.model());
      check_verdict_against_clusters(figure);
    };
    figure.play_at_random(seed, 30);
  }
}

TEST_CASE("A test or a failover plays for three seconds at most, and long enough to follow",
          "[replication-topology-comparison][goals]") {
  for (const char* button :
       {"test-latency", "test-reads", "test-conflicts", "test-geography", "goal-lose", ""}) {
    INFO(button);
    ReplicationTopologyComparison sim{1};
    *button ? play::press(sim, button) : play::set(sim, "node-1", "false");
    double seconds = 0;
    for (; sim.moving() && !sim.clusters().failover(); sim.run(5ms))
      seconds += 0.005 / sim.time_scale();
    CHECK(seconds > 1);
    CHECK(seconds <= 3);
  }
}
