#include "two_phase_commit/model.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../has_sentence.hpp"
#include "../keys.hpp"
#include "../play.hpp"
#include "../promises.hpp"
#include "../stage/draw/paper.hpp"
#include "../task_walk.hpp"
#include "stage/scene/space_time.hpp"
#include "stage/texts.hpp"

using namespace microsims;
using namespace two_phase_commit_sim;
using play::long_enough;
using Phase = CommitNode::Phase;

namespace {

std::size_t shards_in(const TwoPhaseCommit& sim, Phase phase) {
  return sim.shards_in(phase).size();
}

/// Starts a transfer and runs until this many shards have voted yes and the coordinator is in this phase.
void go_until(TwoPhaseCommit& sim, std::size_t prepared, Phase coordinator) {
  play::press(sim, "begin");
  while (shards_in(sim, Phase::prepared) < prepared || sim.node(0).phase != coordinator) {
    REQUIRE(sim.moving());
    sim.advance(0.02);
  }
}

}  // namespace

TEST_CASE("Two-phase commit: if every shard votes yes, all commit", "[two-phase-commit]") {
  for (const char* shards : {"2", "3", "4", "5"}) {
    TwoPhaseCommit sim{1};
    play::set(sim, "nodes", shards);
    for (int i = 1; i <= 10; ++i) {
      play::press(sim, "begin");
      CHECK_FALSE(sim.controls().find("begin")->is_enabled());
      sim.advance(long_enough);
      CHECK_FALSE(sim.moving());
      CHECK(shards_in(sim, Phase::committed) == sim.size() - 1);
      CHECK(sim.mark_count("done") == i);
    }
    // Prepare, Yes, Commit and Ack make four messages per shard.
    CHECK(sim.sent() == 10 * 4 * (sim.size() - 1));
    CHECK(sim.mark_count("blocked") == 0);
  }
}

TEST_CASE("Two-phase commit: a no or a missing vote aborts the transfer", "[two-phase-commit]") {
  TwoPhaseCommit sim{1};
  play::set(sim, "refuse", "true");
  play::press_and_wait(sim, "begin", long_enough);
  CHECK(shards_in(sim, Phase::aborted) == sim.size() - 1);
  CHECK(sim.mark_count("refused") == 1);

  play::set(sim, "refuse", "false");
  play::set(sim, "node-2", "false");
  play::press_and_wait(sim, "begin", long_enough);
  CHECK(sim.mark_count("aborted") == 2);
  CHECK(sim.appearance(2).words.empty());  // it has not heard of this transfer
  CHECK_FALSE(sim.controls().find("begin")->is_enabled());
  play::set(sim, "node-2", "true");
  sim.advance(long_enough);
  CHECK(shards_in(sim, Phase::aborted) == sim.size() - 1);
  CHECK(sim.appearance(2).words == two_phase_commit_texts::has_missed.view());
  CHECK(sim.controls().find("begin")->is_enabled());
}

TEST_CASE("Two-phase commit: shards that voted yes block until the coordinator restarts",
          "[two-phase-commit]") {
  const play::ShowKeys keys{*find_sim("two-phase-commit")};
  TwoPhaseCommit sim{1};
  go_until(sim, 3, Phase::asking);
  play::set(sim, "coordinator", "false");
  sim.advance(long_enough);
  CHECK(shards_in(sim, Phase::blocked) == 3);
  CHECK(play::says(play::narrated(sim).status_line().news, two_phase_commit_texts::must_wait));
  play::set(sim, "coordinator", "true");
  sim.advance(long_enough);
  CHECK(shards_in(sim, Phase::aborted) == 3);  // it had not decided
}

TEST_CASE("Two-phase commit: a crash at 125 ms leaves exactly one shard committed",
          "[two-phase-commit]") {
  for (const bool alone : {false, true}) {
    for (const char* shards : {"2", "3", "4", "5"}) {
      for (std::uint64_t seed = 0; seed < 100; ++seed) {
        TwoPhaseCommit sim{seed};
        play::set(sim, "nodes", shards);
        play::set(sim, "abort-alone", alone ? "true" : "false");
        play::press_and_wait(sim, "begin", 2.5);
        play::set(sim, "coordinator", "false");
        sim.advance(long_enough);
        REQUIRE(sim.shards_in(Phase::committed) == std::vector<NodeId>{1});
        REQUIRE(shards_in(sim, alone ? Phase::aborted_alone : Phase::blocked) == sim.size() - 2);
        REQUIRE(sim.mark_count("half") == (alone ? 1 : 0));
        const int paid = -sim.change(1);
        REQUIRE(sim.balance(1) == 800 - paid);
        REQUIRE(sim.money().missing == (alone ? paid : 0));
        REQUIRE(sim.money().pending == (alone ? 0 : paid));
        // Random runs rarely reach a partial commit.
        REQUIRE(play::broken_promise(*find_sim("two-phase-commit"), sim) == "");
        play::set(sim, "coordinator", "true");
        sim.advance(long_enough);
        REQUIRE(shards_in(sim, Phase::committed) == (alone ? 1 : sim.size() - 1));
        REQUIRE(sim.mark_count("done") == (alone ? 0 : 1));
        REQUIRE(sim.balance(2) == (alone ? 100 : 150));
        REQUIRE(sim.controls().find("begin")->is_enabled());
      }
    }
  }
}

TEST_CASE("Two-phase commit: turning on the timeout aborts shards that are already blocked",
          "[two-phase-commit]") {
  const play::ShowKeys keys{*find_sim("two-phase-commit")};
  TwoPhaseCommit sim{1};
  play::press_and_wait(sim, "begin", 2.5);
  play::set(sim, "coordinator", "false");
  sim.advance(long_enough);
  CHECK(play::says(play::narrated(sim).status_line().news,
                   two_phase_commit_texts::do_not_ask));  // Shard 1 knows
  play::set(sim, "node-2", "false");
  play::set(sim, "abort-alone", "true");
  CHECK(shards_in(sim, Phase::aborted_alone) == 1);
  play::set(sim, "node-2", "true");
  sim.advance(long_enough);
  CHECK(shards_in(sim, Phase::aborted_alone) == 2);
  CHECK(sim.mark_count("half") == 1);
}

TEST_CASE("Two-phase commit: playback pauses only while one shard has been sent the commit",
          "[two-phase-commit]") {
  TwoPhaseCommit sim{1};
  play::press_and_wait(sim, "begin", long_enough);
  play::press_and_wait(sim, "begin", 2.5);
  CHECK(sim.moment() == "half-told");
  play::set(sim, "nodes", "4");
  CHECK(sim.moment().empty());
  play::set(sim, "refuse", "true");
  play::press(sim, "begin");
  while (sim.moving()) {
    sim.advance(0.02);
    REQUIRE(sim.moment().empty());
  }
}

TEST_CASE("Two-phase commit: nodes agree on the outcome under any failure", "[two-phase-commit]") {
  const Sim played = play::sim_of_model<TwoPhaseCommit>("two-phase-commit");
  int ended = 0;
  for (std::uint32_t seed = 0; seed < 1000; ++seed) {
    INFO("seed " << seed);
    Session session{played, seed};
    distributed::Generator rng{seed};
    for (int i = 0; i < 40; ++i) {
      play::use_any(session, rng);
      const auto& sim = play::model_of<TwoPhaseCommit>(session);
      if (std::get<bool>(sim.controls().find("abort-alone")->value())) break;
      session.advance(0.4);
      const auto& nodes = sim.nodes();
      for (const CommitNode& node : nodes) {
        if (&node == &nodes[0] || node.transaction != nodes[0].transaction) continue;
        if (node.phase != Phase::committed && node.phase != Phase::aborted) continue;
        const bool is_early_no = nodes[0].phase == Phase::asking && node.phase == Phase::aborted;
        REQUIRE((is_early_no || node.phase == nodes[0].phase));
        ++ended;
      }
    }
  }
  CHECK(ended > 300);
}

TEST_CASE("Two-phase commit: a blocked shard that is down is not described as waiting",
          "[two-phase-commit]") {
  TwoPhaseCommit sim{1};
  go_until(sim, 3, Phase::committed);
  play::set(sim, "coordinator", "false");
  sim.advance(long_enough);
  play::set(sim, "node-3", "false");
  play::set(sim, "coordinator", "true");
  sim.advance(long_enough);
  const std::string shard = fill(texts::shard_names, {{"count", 1}, {"numbers", 3}});
  CHECK(
      play::narrated(sim).status_line().news ==
      fill(texts::blocked_and_down, {{"owners", texts::owner_3}, {"count", 1}, {"shards", shard}}));
}

TEST_CASE("Two-phase commit: Messages shows a crash by hand, and only the current shards",
          "[two-phase-commit]") {
  Session session{*find_sim("two-phase-commit"), 1};
  Paper paper;
  const auto shows = [&](Text words) {
    Canvas canvas = paper.canvas();
    draw_space_time(canvas, session, {0, 0, 500, 300});
    return std::ranges::count(canvas.occupied_areas(), words.view(), &Canvas::OccupiedArea::words) >
           0;
  };
  play::moves(session, "deliver-1 deliver-2 deliver-3 ... coordinator=false coordinator=true");
  CHECK(shows(stage_texts::stopped));
  play::moves(session, "deliver-1 deliver-2 deliver-3 ...");
  CHECK(shows(two_phase_commit_texts::commit));
  play::moves(session, "nodes=5");
  CHECK_FALSE(shows(two_phase_commit_texts::commit));
}

TEST_CASE("Two-phase commit: the status line says what came of asking the other shards",
          "[two-phase-commit]") {
  Session session{*find_sim("two-phase-commit"), 1};
  play::moves(session, "ask-peers=true deliver-1 deliver-2 deliver-3 ... time-out");
  CHECK_THAT(play::narrated(session).prompt(),
             play::HasSentence(two_phase_commit_texts::asked_in_vain));
  play::moves(session, "deliver-1 ... time-out");
  CHECK_THAT(play::narrated(session).prompt(),
             play::HasSentence(two_phase_commit_texts::asking_paid));
}
