// Choosing the source and crashing nodes.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../task_walk.hpp"
#include "played.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/texts.hpp"

using namespace microsims;

namespace {

// A reader with a pointer.
class Tapper {
 public:
  explicit Tapper(ImVec2 size, std::string_view query = "")
      : session(play::open(*find_sim("gossip-protocol-spread"), query)), watched_(*session) {
    watched_.options.size = size;
  }

  const gossip_sim::Outcome& outcome() const { return play::model_of<Gossip>(*session).outcome(); }
  StatusLine status() const { return Presenter{*session}.status_line(); }
  void wait(double seconds = play::long_enough) const { REQUIRE_FALSE(session->advance(seconds)); }

  // Taps the text in the scene, and returns whether that gave a command.
  bool tap(std::string_view words) {
    watched_.frame();
    watched_.frame(10);
    for (const Canvas::OccupiedArea& area : watched_.scene.occupied_areas()) {
      if (area.words != words || area.piece.width == 0) continue;
      const std::vector<Command> commands = watched_.click(area.box.center());
      REQUIRE_FALSE(session->perform_gesture(commands));
      return !commands.empty();
    }
    FAIL("The scene has no " << words);
    return false;
  }
  bool tap_node(std::uint32_t node) { return tap(phrase({node + 1})); }

  std::vector<std::uint32_t> nodes_that(gossip_sim::NodeStatus status) const {
    std::vector<std::uint32_t> nodes;
    for (std::uint32_t node = 0; node < 12; ++node) {
      if (outcome().shown(node) == status) nodes.push_back(node);
    }
    return nodes;
  }

  std::unique_ptr<Session> session;

 private:
  Watched watched_;
};

using gossip_sim::NodeStatus;

}  // namespace

TEST_CASE("In free play, a tap only shows a node's chip, and a crash doesn't pause the rounds",
          "[gossip-protocol-spread]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    for (const std::uint32_t source : {0U, 7U, 11U}) {
      Tapper reader{size};
      CHECK_FALSE(reader.tap_node(3));
      CHECK_FALSE(reader.tap_node(source));
      REQUIRE(reader.tap(texts::probe));
      CHECK(reader.outcome().source == source);
      reader.wait(2.8);
      CHECK_FALSE(reader.tap_node(source));
      REQUIRE(reader.tap(stage_texts::crash_chip));
      CHECK_THAT(reader.status().news, HasSentence(texts::survivors_gossip));
      reader.wait();
      CHECK_THAT(reader.status().news, HasSentence(texts::survived, {{"count", 1}, {"live", 10}}));
      CHECK(reader.nodes_that(NodeStatus::spread).size() == 10);
    }
  }
}

TEST_CASE("Crashing every node that knows stops the news", "[gossip-protocol-spread]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    Tapper reader{size};
    play::moves(*reader.session, "fanout=1 next-round next-round next-round ...");
    for (std::uint32_t node = 0; node < 12; ++node) {
      if (!reader.outcome().knows(node)) continue;
      CHECK_FALSE(reader.tap_node(node));
      REQUIRE(reader.tap(stage_texts::crash_chip));
    }
    CHECK_FALSE(reader.session->model().moving());
    CHECK(reader.status().news == fill(texts::stopped, {{"round", 2}}));
    CHECK(play::scene_shows(*reader.session, texts::stopped_stamp, size));
  }
}

TEST_CASE("The experiments describe the whole cluster, whatever the reader has crashed",
          "[gossip-protocol-spread]") {
  Tapper reader{play::laptop_figure, "?fanout=1"};
  const auto results = [&] {
    return reader.session->narrator().describe_experiments(reader.session->model());
  };
  const std::string before = results();
  play::moves(*reader.session, "start-at-9 +1000 crash-1 crash-2 crash-3 ...");
  REQUIRE(reader.outcome().crashes.size() == 3);
  CHECK(results() == before);
}

TEST_CASE("A message to a node that crashes is lost, whatever the gossip style",
          "[gossip-protocol-spread]") {
  for (const char* style : {"push", "pull", "push-pull"}) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      Gossip sim{seed};
      set(sim, "exchange", style);
      start_by_hand(sim);
      sim.advance(2);
      press_and_wait(sim, "next-round", 0.25);
      press_and_wait(sim, gossip_sim::crash_id(sim.outcome().source), 2);
      // Only pushes had left it, and no question has been answered yet.
      const std::uint32_t informed = std::string_view{style} == "pull" ? 0 : 2;
      CHECK(sim.outcome().shown_informed() == informed);
      CHECK(sim.outcome().calls().wasted == sim.outcome().calls().all - informed);
    }
  }
}

TEST_CASE("Crashing the last uninformed node converges the run", "[gossip-protocol-spread]") {
  Tapper reader{play::laptop_figure};
  play::moves(*reader.session, "next-round next-round next-round next-round ...");
  REQUIRE(reader.nodes_that(NodeStatus::unknown).size() == 1);
  press(*reader.session, gossip_sim::crash_id(reader.nodes_that(NodeStatus::unknown)[0]));
  reader.wait();
  CHECK(reader.outcome().converged_in() == 3U);
  CHECK(reader.status().news == fill(texts::survived, {{"count", 1}, {"live", 10}, {"round", 3}}));
}

TEST_CASE("The key explains gray envelopes, and the chart has a level between 0 and 11",
          "[gossip-protocol-spread]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure, ImVec2{335, 352}}) {
    play::Figure figure{"gossip-protocol-spread", "?do=start@0&at=3.3", size};
    for (const Text entry : {texts::key_fresh, texts::key_spread, texts::key_no_news})
      CHECK(figure.shows(entry));
    const auto axis = figure.labels({0, 0.65f * size.y, 0.3f * size.x, 0.35f * size.y});
    CHECK(std::count(axis.begin(), axis.end(), "5") == 1);
  }
}
