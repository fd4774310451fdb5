// The three goals, and results that stay true whatever the reader does.

#include <catch2/catch_test_macros.hpp>
#include <memory>
#include <set>

#include "../figure_play.hpp"
#include "../goal_play.hpp"
#include "../has_sentence.hpp"
#include "../set_up.hpp"
#include "../task_walk.hpp"
#include "replication_topology_comparison/model/model.hpp"
#include "stage/model/words.hpp"
#include "stage/session/link.hpp"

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
};

const ReplicationTopologyComparison& model_in(const play::Figure& figure) {
  return play::model_of<ReplicationTopologyComparison>(figure.session());
}

// A sentence that names the single leader names the one with the crown.
void check_named_leader(const play::Figure& figure) {
  if (!play::HasSentence(texts::took_over).match(figure.said())) return;
  const NodeId leader = model_in(figure).clusters().single().leader();
  REQUIRE_THAT(figure.said(), play::HasSentence(texts::took_over, {{"node", leader + 1}}));
  REQUIRE(model_in(figure).is_up(leader));
}

}  // namespace

TEST_CASE("The first goal takes an acknowledged write of the reader's in each topology",
          "[replication-topology-comparison][goals]") {
  const std::string writes =
      "topology=single-leader,simulate-write topology=multi-leader,simulate-write "
      "topology=leaderless,simulate-write";
  for (const auto& [moves, wins] :
       {std::pair{writes, true},
        {writes + " test-reads", true},
        {"node-2=false,node-4=false,node-5=false " + writes, false},
        {"simulate-write test-latency test-reads test-conflicts test-geography", false}}) {
    INFO(moves);
    GoalFigure figure;
    figure.start_goal(1);
    figure.play(moves);
    CHECK(figure.has_won() == wins);
    CHECK_THAT(figure.verdict().sentence,
               play::HasSentence(wins ? texts::goal_compared : texts::goal_unwritten));
  }
}

TEST_CASE("The first goal is won exactly when each topology has acknowledged a write",
          "[replication-topology-comparison][goals][at-random]") {
  const std::vector<std::string_view> openings{"", "write-all",
                                               "node-2=false,node-4=false,write-all"};
  play::check_goal("replication-topology-comparison", 1, openings, [](play::Figure& figure) {
    figure.controls.insert(figure.controls.end(),
                           {"node-1", "node-2", "node-3", "node-4", "node-5", "replication", "w",
                            "cable-cut", "test-latency", "test-conflicts", "clear-run"});
    std::erase(figure.controls, "reset");
    figure.check = [&figure] { check_named_leader(figure); };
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

TEST_CASE("The second goal is won exactly when one deposit is lost and a failover keeps the next",
          "[replication-topology-comparison][goals][at-random]") {
  const auto prepare = [](play::Figure& figure) -> play::GoalPredicate {
    figure.check = [&figure] { check_named_leader(figure); };
    // A failover outlasts the pauses between random moves.
    figure.after_command = [&figure](const Command&) { figure.settle(); };
    return [&figure] {
      const Clusters& clusters = model_in(figure).clusters();
      const auto& bank = clusters.single();
      if (bank.writes().size() != 2 || !bank.writes()[0].lost) return false;
      const auto& next = bank.writes()[1];
      return next.confirmed && bank.up(bank.leader()) && next.had(bank.leader()) &&
             next.had_at[bank.leader()] > *std::ranges::min_element(next.had_at);
    };
  };
  play::check_goal("replication-topology-comparison", 2,
                   {"", "node-1=false,node-4=false", "node-1=false,node-4=false,ann-to-2",
                    "node-1=false,node-4=false,node-4=true,ann-to-2,deliver-3,node-2=false"},
                   prepare);
}

TEST_CASE("The third goal is won exactly when an attack ends with both deposits on every live node",
          "[replication-topology-comparison][goals][at-random]") {
  const auto prepare = [](play::Figure& figure) -> play::GoalPredicate {
    figure.after_command = [&figure](const Command&) { figure.attack(); };
    return [&figure] {
      const auto& model = model_in(figure);
      const Ledger ledger = model.ledger(model.topology());
      const auto& writes = model.clusters().of(model.topology()).writes();
      return writes.size() == 2 && writes[0].confirmed && writes[1].confirmed &&
             std::ranges::all_of(World::all, [&](NodeId node) {
               return !model.is_up(node) || ledger.balance(node) == 300;
             });
    };
  };
  play::check_goal("replication-topology-comparison", 3,
                   {"", "topology=multi-leader,conflicts=merge", "topology=leaderless,w=2",
                    "topology=leaderless,w=2,conflicts=merge"},
                   prepare);
}

TEST_CASE("A replication mode is named wherever it affects a result",
          "[replication-topology-comparison][goals]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    GoalFigure figure{"", size};
    figure.play("test-latency replication=synchronous");
    for (const char* move : {"simulate-write", "clear-run", "test-geography", "node-5=false",
                             "test-conflicts", "simulate-write"}) {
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

TEST_CASE("A balance that includes a blocked write has a question mark",
          "[replication-topology-comparison][goals]") {
  GoalFigure figure{"", play::laptop_figure};
  figure.play("replication=synchronous node-5=false simulate-write");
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
  figure.play("test-latency");
  for (const auto& [mode, latency] :
       {std::pair{"semi-synchronous", 48}, {"majority", 52}, {"synchronous", 60}}) {
    figure.play(phrase({"replication=", mode}));
    CHECK(play::figure(figure.model(), "clientLatencyMs") == latency);
  }
}

TEST_CASE("A test or a failover plays for three seconds at most, and long enough to follow",
          "[replication-topology-comparison][goals]") {
  for (const char* button :
       {"test-latency", "test-reads", "test-conflicts", "test-geography", ""}) {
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

TEST_CASE("A press on a disabled control skips neither a failover nor a test",
          "[replication-topology-comparison][goals]") {
  for (const auto& [moves, control] :
       {std::pair{"hold-copies=true ann-to-1 ... deliver-4 ... node-1=false", "deliver-2"},
        {"conflicts=ask test-conflicts", "keep-first"}}) {
    Session session{*find_sim("replication-topology-comparison"), 1};
    session.navigator().play_freely();
    play::moves(session, moves);
    CHECK_FALSE(session.find(control)->is_enabled());
    CHECK_FALSE(animation_before(session.model(), control));
    play::moves(session, "...");
    CHECK(session.find(control)->is_enabled());
  }
}

TEST_CASE("A link that started a goal of 0.13.0 keeps its run",
          "[replication-topology-comparison][goals]") {
  const auto opened = [](const char* moves) {
    std::vector<std::string> warnings;
    auto session = open_link(*find_sim("replication-topology-comparison"),
                             phrase({"link-version=0.13.0&do=", moves, "&at=60"}), warnings);
    return std::pair{
        play::model_of<ReplicationTopologyComparison>(*session).outcome(Topology::single_leader),
        warnings.size()};
  };
  using Opened = std::pair<TopologyOutcome, std::size_t>;
  CHECK(opened("goal-compare@0,simulate-write@1") == Opened{TopologyOutcome::replicated, 0});
  CHECK(opened("simulate-write@0,goal-compare@9") == Opened{TopologyOutcome::none, 0});
  CHECK(opened("goal-lose@0,node-1=false@2") == Opened{TopologyOutcome::lost, 2});
}
