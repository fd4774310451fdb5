// The three goals, and results that stay true whatever the reader does.

#include <catch2/catch_test_macros.hpp>
#include <memory>
#include <set>

#include "../figure_play.hpp"
#include "../goal_play.hpp"
#include "../has_sentence.hpp"
#include "../set_up.hpp"
#include "replication_topology_comparison/model/model.hpp"
#include "replication_topology_comparison/narrator/panel_words.hpp"
#include "stage/model/words.hpp"

using namespace microsims;

namespace {

namespace texts = replication_topology_comparison_texts;

class GoalFigure : public play::Figure {
 public:
  explicit GoalFigure(std::string_view query = "", ImVec2 size = play::undrawn_figure)
      : Figure("replication-topology-comparison", query, size) {}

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
constexpr const char* earlier_play[] = {"topology=leaderless", "conflicts=merge,test-conflicts",
                                        "node-1=false,node-2=false,node-3=false,simulate-write",
                                        "cable-cut=true,goal-survive"};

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

const ReplicationTopologyComparison& model_in(const play::Figure& figure) {
  return play::model_of<ReplicationTopologyComparison>(figure.session());
}

// A sentence that names the single leader names the one with the crown, and what it holds.
void check_named_leader(const play::Figure& figure) {
  const auto& model = model_in(figure);
  const NodeId leader = model.clusters().single().leader();
  const std::int64_t balance = model.ledger(Topology::single_leader).balance(leader);
  for (const auto& [sentence, least] : {std::pair{texts::took_over, 0},
                                        {texts::drill_survived, 100},
                                        {texts::drill_next_write, 100},
                                        {texts::drill_continued, 200}}) {
    if (!play::HasSentence(sentence).match(figure.said())) continue;
    REQUIRE_THAT(figure.said(), play::HasSentence(sentence, {{"node", leader + 1}}));
    REQUIRE(model.is_up(leader));
    REQUIRE(balance >= least);
  }
}

// In a crash goal, the judged panel is highlighted, and its result is what its leader holds.
void check_judged_panel(const play::Figure& figure) {
  const auto& model = model_in(figure);
  if (model.drill() == Drill::none) return;
  REQUIRE(model.topology() == Topology::single_leader);
  const NodeId leader = model.clusters().single().leader();
  const std::int64_t balance = model.ledger(Topology::single_leader).balance(leader);
  const std::string result = topology_sim::panel_words(model, model.topology()).headline.in_full;
  if (play::HasSentence(texts::fate_lost).match(result)) REQUIRE(balance == 0);
  if (play::HasSentence(texts::result_survived).match(result) && model.is_up(leader))
    REQUIRE(play::whole_numbers_in(result).front() == balance);
}

// Returns whether the clusters are those of the goal's own attempt, and not of a test.
std::shared_ptr<bool> prepare_random_play(play::Figure& figure) {
  figure.controls.insert(figure.controls.end(),
                         {"node-1", "node-1", "node-2", "node-3", "node-4", "node-5", "replication",
                          "w", "cable-cut", "test-latency", "test-conflicts", "clear-run"});
  std::erase(figure.controls, "reset");
  figure.check = [&figure] {
    check_named_leader(figure);
    check_judged_panel(figure);
  };
  const auto is_attempt = std::make_shared<bool>(true);
  figure.after_command = [&figure, is_attempt, toggles = 0](const Command& command) mutable {
    if (matches_any(command.id, "simulate-write,clear-run")) *is_attempt = true;
    if (matches_any(command.id, "test-*,cable-cut,ann-to-*")) *is_attempt = false;
    // A failover outlasts the pauses between random moves, so every other crash gets the time for one.
    if (matches_any(command.id, "node-*,crash-two") && toggles++ % 2 == 0)
      figure.wait(play::long_enough);
  };
  return is_attempt;
}

tasks::Status::Kind verdict_after(int goal, const char* mode, const std::vector<int>& toggled) {
  GoalFigure figure{phrase({"?replication=", mode})};
  figure.start_goal(goal);
  for (const int node : toggled) {
    const bool is_up = figure.model().is_up(static_cast<NodeId>(node - 1));
    figure.use(phrase({"node-", node, is_up ? "=false" : "=true"}));
    figure.wait(play::long_enough);
  }
  return figure.goals().status.kind;
}

}  // namespace

TEST_CASE("The first goal takes an acknowledged write of the reader's in each topology",
          "[replication-topology-comparison][goals]") {
  const std::string writes =
      "topology=single-leader,simulate-write topology=multi-leader,simulate-write "
      "topology=leaderless,simulate-write";
  const std::string then_a_test = writes + " test-reads";
  const std::string without_quorum = "node-2=false,node-4=false,node-5=false " + writes;
  check_routes(1,
               {{writes.c_str(), texts::goal_compared},
                {then_a_test.c_str(), texts::goal_compared},
                {without_quorum.c_str(), texts::goal_unwritten},
                {"simulate-write test-latency", texts::goal_unwritten}},
               texts::goal_compared);

  GoalFigure figure;
  figure.play("goal-compare node-1=false,node-2=false,node-3=false,node-4=false,node-5=false");
  figure.play(writes + " test-latency test-reads test-conflicts test-geography");
  CHECK_FALSE(figure.has_won());
}

TEST_CASE("The first goal is won exactly when each topology has acknowledged a write",
          "[replication-topology-comparison][goals][at-random]") {
  const std::vector<std::string_view> openings{"", "write-all",
                                               "node-2=false,node-4=false,write-all"};
  play::check_goal("replication-topology-comparison", 1, openings, [](play::Figure& figure) {
    prepare_random_play(figure);
    const auto seen = std::make_shared<std::set<Topology>>();
    figure.after_command = [seen](const Command& command) {
      if (command.id == "clear-run") seen->clear();
    };
    return [&figure, seen] {
      const Clusters& clusters = model_in(figure).clusters();
      for (const Topology topology : all_topologies) {
        for (const auto& write : clusters.of(topology).writes()) {
          if (write.acknowledged_at <= clusters.now() && !model_in(figure).trial())
            seen->insert(topology);
        }
      }
      return seen->size() == 3;
    };
  });
}

TEST_CASE("The second goal is won exactly when the single leader lacks the acknowledged write",
          "[replication-topology-comparison][goals][at-random]") {
  const std::vector<std::string_view> openings{"", "node-1=false",
                                               "replication=semi-synchronous,node-2=false"};
  play::check_goal("replication-topology-comparison", 2, openings, [](play::Figure& figure) {
    return [&figure, is_attempt = prepare_random_play(figure)] {
      const auto& bank = model_in(figure).clusters().single();
      return *is_attempt && bank.writes().front().acknowledged_at <= bank.now() &&
             bank.log(bank.leader()).empty();
    };
  });
}

TEST_CASE("The third goal is won exactly when a second write is acknowledged without nodes 1 and 2",
          "[replication-topology-comparison][goals][at-random]") {
  const std::vector<std::string_view> openings{"", "replication=majority",
                                               "replication=majority,crash-two",
                                               "replication=synchronous,crash-two"};
  play::check_goal("replication-topology-comparison", 3, openings, [](play::Figure& figure) {
    return [&figure, is_attempt = prepare_random_play(figure)] {
      const auto& bank = model_in(figure).clusters().single();
      if (!*is_attempt || bank.writes().size() < 2 || bank.writes()[0].lost) return false;
      const auto& next = bank.writes()[1];
      return next.acknowledged_at <= bank.now() && next.had_at[0] > next.acknowledged_at &&
             next.had_at[1] > next.acknowledged_at;
    };
  });
}

TEST_CASE("Swapping nodes 4 and 5 never changes a verdict",
          "[replication-topology-comparison][goals]") {
  distributed::Generator rng{1};
  for (int run = 0; run < 80; ++run) {
    std::vector<int> toggled;
    std::vector<int> swapped;
    for (int move = 0; move < 5; ++move) {
      toggled.push_back(static_cast<int>(1 + rng() % 5));
      swapped.push_back(toggled.back() < 4 ? toggled.back() : 9 - toggled.back());
    }
    const int goal = 2 + run % 2;
    const char* mode = texts::modes[run / 2 % 4].id;
    CAPTURE(goal, mode, toggled);
    CHECK(verdict_after(goal, mode, toggled) == verdict_after(goal, mode, swapped));
  }
}

TEST_CASE("A crash goal keeps the settings, and gives its panel most of a phone's width",
          "[replication-topology-comparison][goals]") {
  GoalFigure figure{"?topology=leaderless&replication=semi-synchronous&w=2", play::phone_figure};
  figure.play("goal-lose");
  CHECK(figure.model().rules().replication == Replication::semi_synchronous);
  CHECK(figure.shows(fill(texts::why_copies, {{"mode", texts::mode_semi_synchronous}})));
  CHECK(figure.model().rules().w == 2);
  CHECK_FALSE(figure.session().find("topology")->is_enabled());
  const auto judged =
      figure.labels({0, 0, 0.66f * play::phone_figure.x, 0.6f * play::phone_figure.y});
  CHECK(std::ranges::count(judged, "$100") == 2);
  CHECK(std::ranges::count(judged, "$0") == 3);
  CHECK(std::ranges::count(judged, texts::topology_multi_leader.view()) == 0);
}

TEST_CASE("A mode that a goal leaves behind is named wherever it affects a result",
          "[replication-topology-comparison][goals]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    GoalFigure figure{"", size};
    figure.play("goal-survive replication=synchronous");
    for (const char* move : {"leave-goal", "clear-run", "goal-compare", "test-geography",
                             "node-5=false", "test-conflicts", "simulate-write"}) {
      INFO(move << " at " << size.x);
      figure.play(move);
      CHECK(figure.shows(texts::mode_synchronous));
    }
    figure.tap("replication=asynchronous");
    CHECK(figure.shows(texts::choose_row));
    // This mode has the longest name.
    figure.play("replication=semi-synchronous test-geography");
    CHECK(figure.shows(texts::mode_semi_synchronous));
    figure.play("node-2=false,node-3=false,node-4=false,node-5=false");
    CHECK(figure.shows(texts::mode_semi_synchronous));
  }
}

TEST_CASE("The second goal starts in a mode in which it can be won, and names it",
          "[replication-topology-comparison][goals]") {
  for (const auto& mode : texts::modes) {
    INFO(mode.id);
    GoalFigure figure;
    figure.play(phrase({"goal-survive replication=", mode.id, " crash-two goal-lose"}));
    CHECK(figure.said().find(replication_label(figure.model().rules()).view()) !=
          std::string::npos);
    figure.play("node-1=false node-2=false");
    CHECK(figure.has_won());
  }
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
       {"node-1=false,node-1=true", texts::goal_leader_has_it},
       {"node-1=false,node-1=true node-1=false node-1=true", texts::goal_lost_alone},
       {"replication=majority", texts::goal_cannot_lose},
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
       {"replication=synchronous crash-two node-1=true,node-2=true", texts::goal_blocked},
       {"replication=majority node-5=false crash-two", texts::goal_too_many_crashes}},
      texts::goal_survived);
}

TEST_CASE("The price in the last verdict is the latency that the panel showed",
          "[replication-topology-comparison][goals]") {
  GoalFigure figure{"", play::laptop_figure};
  figure.play("goal-survive replication=majority");
  CHECK(figure.shows(fill(texts::result_acknowledged, {{"value", ms_text(52)}})));
  figure.play("crash-two");
  CHECK_THAT(figure.verdict(), play::HasSentence(texts::goal_survived,
                                                 {{"time", ms_text(52)}, {"least", ms_text(20)}}));
}

TEST_CASE("A balance that includes a blocked write has a question mark",
          "[replication-topology-comparison][goals]") {
  GoalFigure figure{"", play::laptop_figure};
  figure.play("goal-survive replication=synchronous crash-two");
  CHECK(std::ranges::count(figure.labels(), "$200?") == 6);
  CHECK(std::ranges::count(figure.labels(), "$200") == 3);  // Leaderless has its quorum
  CHECK(std::ranges::count(figure.labels(), texts::result_blocked.view()) == 2);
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
