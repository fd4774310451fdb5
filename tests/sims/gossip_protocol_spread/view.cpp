// The scene's layout, and what touching it does.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "../stage/draw/watched.hpp"
#include "../task_walk.hpp"
#include "gossip_protocol_spread/view/grid.hpp"
#include "played.hpp"
#include "stage/texts.hpp"

using namespace microsims;

namespace {

// The scene in a book's column, on a laptop and on a phone.
constexpr ImVec2 book_sizes[] = {{688, 508}, {358, 455}};

const Sim& sim() {
  return *find_sim("gossip-protocol-spread");
}

const Gossip& model_in(const Session& session) {
  return play::model_of<Gossip>(session);
}

// Activates a named target, as the keyboard does.
void activate(Session& session, Watched& watched, std::string_view id) {
  watched.frame();
  watched.scene.pointer(scene_pane).activate(id);
  REQUIRE_FALSE(session.perform_gesture(watched.frame()));
}

std::uint32_t rounds_of_a_run(Session& session, int fanout) {
  play::moves(session, phrase({"fanout=", fanout, " start ..."}));
  return model_in(session).outcome().converged_in().value_or(0);
}

}  // namespace

TEST_CASE("Moving the DOWN label crashes another node", "[gossip-protocol-spread]") {
  const auto session = play::open(sim(), "");
  play::moves(*session, "start +3000");
  Watched watched{*session};
  activate(*session, watched, "down-node");
  activate(*session, watched, "down-node=3");
  CHECK(model_in(*session).settings().down_number == 3);
  CHECK_FALSE(model_in(*session).outcome().has_started);
}

TEST_CASE("No arrow passes through another node", "[gossip-protocol-spread]") {
  // The tightest fields: those of the Simulation view, on both boards.
  const std::pair<Box, float> fields[] = {{{0, 0, 976, 314}, 36}, {{0, 0, 382, 219}, 23}};
  for (const auto& [field, radius] : fields) {
    gossip_sim::Grid grid;
    grid.lay_out(field, radius, gossip_sim::Settings{});
    CHECK(grid.center(4).x < grid.center(3).x);  // rows of four
    CHECK((grid.center(0).x != grid.center(4).x && grid.center(0).y != grid.center(1).y));  // loose
    for (std::uint32_t pair = 0; pair < 12 * 12; ++pair) {
      const std::uint32_t from = pair / 12, to = pair % 12;
      if (from == to) continue;
      float closest = field.width;
      for (int step = 0; step <= 100; ++step) {
        const cast::Point at = grid.route(from, to).at(static_cast<float>(step) / 100);
        for (std::uint32_t node = 0; node < 12; ++node) {
          if (node != from && node != to)
            closest = std::min(closest, (at - grid.center(node)).length());
        }
      }
      INFO(field.width << " × " << field.height << ", from " << from << " to " << to);
      CHECK(closest > grid.radius());
    }
  }
}

TEST_CASE("The specified labels and the chart are in the scene at every size",
          "[gossip-protocol-spread]") {
  const auto session = play::open(sim(), "");
  for (const ImVec2 size : play::scene_sizes) {
    const std::string text = play::scene_text(*session, size);
    CHECK(std::count(text.begin(), text.end(), '?') == 11);
    for (const Text label : {texts::down, texts::key_fresh, texts::key_spread, texts::key_no_news})
      CHECK(play::scene_shows(*session, label, size));
    CHECK(play::scene_shows(
        *session, fill(texts::counter, {{"round", 0}, {"informed", 0}, {"live", 11}}), size));
    CHECK_FALSE(play::scene_shows(*session, texts::predicted, size));
  }
  play::moves(*session, "start +1000");
  for (const ImVec2 size : play::scene_sizes)
    CHECK(play::scene_shows(*session, texts::predicted, size));
}

TEST_CASE("The chart and the counter end in the round in which every node knew",
          "[gossip-protocol-spread]") {
  const auto session = play::open(sim(), "");
  play::moves(*session, "start ...");
  const gossip_sim::Curve run = gossip_sim::curves_of(model_in(*session).outcome()).at(0);
  CHECK(run.informed == std::vector<double>{1, 3, 6, 10, 11});
  CHECK(run.converged_in == 4U);
  CHECK_THAT(play::narrated(*session).status_line().news,
             HasSentence(texts::converged, {{"live", 11}, {"rounds", 4}, {"peak", 2 * 10}}));
  for (const ImVec2 size : book_sizes) {
    CHECK(play::scene_shows(
        *session, fill(texts::counter, {{"round", 4}, {"informed", 11}, {"live", 11}}), size));
  }
}

TEST_CASE("Dragging from the source to a peer says how to tell it", "[gossip-protocol-spread]") {
  Session session{sim(), 1};
  play::moves(session, "pick-6 ...");
  Watched watched{session};
  watched.frame();
  watched.frame(10);
  const auto center_of = [&](std::string_view number) {
    for (const Canvas::OccupiedArea& area : watched.scene.occupied_areas()) {
      if (area.words == number) return area.box.center();
    }
    return ImVec2{};
  };
  const ImVec2 peer = center_of("1");
  auto& pointer = watched.scene.pointer(scene_pane);
  watched.point(center_of("6"));
  pointer.press();
  watched.frame();
  watched.point(peer);
  pointer.release();
  CHECK(watched.frame().empty());
  CHECK(pointer.gestures.refusal.words == fill(texts::pick_knows, {{"node", "Node 6"}}));
}

TEST_CASE("In a book's column, the chart's plot is at least 120 px tall",
          "[gossip-protocol-spread]") {
  for (const auto& [query, top] : {std::pair{"", "11"}, {"?nodes=1000", "999"}}) {
    const auto session = play::open(sim(), query);
    for (const char* moves : {"+100", "start ..."}) {
      play::moves(*session, moves);
      const auto areas = drawn_in_scene(*session, book_sizes[0]);
      // The numbers of the vertical axis are the leftmost, and are centered on the plot's edges.
      const auto height_of = [&](std::string_view number) {
        const auto left = [&](const auto& area) { return area.words == number ? area.box.x : 999; };
        const auto label = std::min_element(
            areas.begin(), areas.end(),
            [&](const auto& one, const auto& other) { return left(one) < left(other); });
        REQUIRE(label->words == number);
        return label->box.center().y;
      };
      CHECK(height_of("0") - height_of(top) >= 120);
    }
  }
}

TEST_CASE("The key is whole, and every curve is named, whichever fanouts are compared",
          "[gossip-protocol-spread]") {
  for (const char* query : {"", "?nodes=1000"}) {
    for (int pair = 0; pair < 16; ++pair) {
      const auto session = play::open(sim(), query);
      rounds_of_a_run(*session, 1 + pair / 4);
      rounds_of_a_run(*session, 1 + pair % 4);
      const auto curves = gossip_sim::curves_of(model_in(*session).outcome());
      REQUIRE(curves.size() == (pair / 4 == pair % 4 ? 2U : 3U));
      for (const ImVec2 size : book_sizes) {
        const std::string text = play::scene_text(*session, size);
        INFO(play::link_to(*session) << " at " << size.x << ": " << text);
        for (const auto& curve : curves) CHECK(text.find(curve.name) != text.npos);
        for (const Text entry : {*query ? texts::key_fresh : texts::key_tree,
                                 *query ? texts::key_spread : texts::key_first})
          CHECK(text.find(entry.view()) != text.npos);
      }
    }
  }
}

TEST_CASE("The legend is in every frame", "[gossip-protocol-spread]") {
  const auto session = play::open(sim(), "");
  // Every height of both boards, at the narrowest and the widest.
  const auto check_every_frame = [&](const std::string& proof) {
    for (const float width : {335.f, 430.f, 600.f, 960.f}) {
      for (int height = 352; height <= 730; height += 42) {
        INFO(proof << " at " << width << " × " << height);
        CHECK(play::scene_shows(*session, proof, {width, static_cast<float>(height)}));
      }
    }
  };
  play::moves(*session, "start ... fanout=4 start ...");
  for (const int fanout : {2, 4}) check_every_frame(fill(texts::with_fanout, {{"fanout", fanout}}));
}

TEST_CASE("Only the nodes that have just heard were informed by a message of this round",
          "[gossip-protocol-spread]") {
  for (const char* style : {"push", "pull", "push-pull"}) {
    Gossip model{1};
    set(model, "exchange", style);
    set(model, "loss", "30");
    start_by_hand(model);
    while (model.outcome().is_running()) {
      press_and_wait(model, "next-round", 2);
      std::vector<int> informed(12), fresh(12);
      for (const auto& transfer : model.outcome().transfers())
        informed[transfer.to] |= transfer.fate == gossip_sim::Fate::informs;
      for (std::uint32_t node = 0; node < 12; ++node)
        fresh[node] = model.outcome().shown(node) == gossip_sim::NodeStatus::fresh;
      CHECK(informed == fresh);
    }
    CHECK(model.outcome().gossip_reach().missed == 0U);
  }
}

TEST_CASE("A flood goes around a cut link if there is another way", "[gossip-protocol-spread]") {
  const auto session = play::open(sim(), "?rumor=true");
  play::moves(*session, "cut-6-1=true cut-11-12=true pick-6 ... start ...");
  const Gossip& model = model_in(*session);
  CHECK(model.outcome().has_flood_ended());
  CHECK(model.outcome().gossip_reach().missed == 1U);  // Node 12
  CHECK(model.outcome().teller_of(0) == 1U);
}

TEST_CASE("From a plain URL, a larger fanout converges sooner", "[gossip-protocol-spread]") {
  // These are the means of 6.3, 3.8, 3.0 and 2.4, rounded.
  constexpr std::uint32_t typical[] = {6, 4, 3, 2};
  for (int fanout = 1; fanout <= 4; ++fanout) {
    for (int second = 1; second <= 4; ++second) {
      INFO("fanout " << fanout << ", then " << second);
      const auto session = play::open(sim(), "");
      const std::uint32_t rounds = rounds_of_a_run(*session, fanout);
      CHECK(rounds == typical[fanout - 1]);
      if (second == fanout) continue;
      const std::uint32_t next = rounds_of_a_run(*session, second);
      CHECK((second > fanout ? next < rounds : next > rounds));
    }
  }
}

TEST_CASE("Only the Simulation view of a plain URL has the typical seed",
          "[gossip-protocol-spread]") {
  const std::uint32_t typical = sim().default_seed;
  for (const char* query :
       {"?seed=1", "?do=start@0", "?link-version=2", "?story=1", "?task=converge"})
    CHECK(play::open(sim(), query)->run().initial().seed == 1);
  for (const char* query : {"", "?fanout=3", "?story=1", "?task=converge", "?task=scale"}) {
    INFO(query);
    const auto session = play::open(sim(), query);
    session->navigator().show_simulation();
    CHECK(session->run().initial().seed == typical);
    session->reset();
    CHECK(play::open(sim(), play::link_to(*session))->run().initial().seed == typical);
    REQUIRE_FALSE(session->navigator().open_task("detect"));
    CHECK(session->run().initial().seed == 1);
  }
}

TEST_CASE("From a plain URL, loss slows the news", "[gossip-protocol-spread]") {
  const auto lossy = play::open(sim(), "");
  play::moves(*lossy, "loss=50 start ...");
  CHECK(model_in(*lossy).outcome().converged_in() > 4U);
}

TEST_CASE("With one node to go, telling that node finishes the step", "[gossip-protocol-spread]") {
  int runs_with_one_left = 0;
  for (std::uint32_t seed = 1; seed <= 12; ++seed) {
    Session session{sim(), seed};
    play::open_task(session, "converge");
    Watched watched{session};
    while (!session.tasks().status().is_final()) {
      const bool has_one_left = model_in(session).outcome().shown_informed() == 10;
      watched.frame();
      activate(session, watched, std::string{watched.scene.targets().at(0).id});
      play::moves(session, "...");
      if (has_one_left) CHECK(session.tasks().status().key == texts::converge_result);
      runs_with_one_left += has_one_left;
    }
  }
  CHECK(runs_with_one_left > 0);
}

TEST_CASE("Touching the crashed node says why it can't be picked", "[gossip-protocol-spread]") {
  Session session{sim(), 1};
  Watched watched{session};
  for (const auto& area : drawn_in_scene(session, watched.options.size)) {
    if (area.words == "4") CHECK(watched.click(area.box.center()).empty());
  }
  CHECK(watched.scene.hover_info().words == fill(texts::pick_down, {{"node", "Node 4"}}));
}

TEST_CASE("The first held messages each have a Drop chip, on both boards",
          "[gossip-protocol-spread]") {
  Session session{sim(), 1};
  play::open_task(session, "stop");
  for (const ImVec2 size : {ImVec2{1000, 560}, ImVec2{390, 410}, ImVec2{335, 352}}) {
    const auto areas = drawn_in_scene(session, size);
    const auto is_chip = [](const auto& area) {
      return area.words == stage_texts::drop_chip.view();
    };
    CHECK(std::count_if(areas.begin(), areas.end(), is_chip) ==
          model_in(session).outcome().held_count());
  }
}

TEST_CASE("Once every node knows, Start Gossip begins a new run", "[gossip-protocol-spread]") {
  const auto session = play::open(sim(), "");
  play::moves(*session, "start +1000 next-round next-round next-round next-round ...");
  REQUIRE(
      (model_in(*session).outcome().converged_in() && model_in(*session).outcome().is_running()));
  play::moves(*session, "fanout=4 start");
  CHECK(model_in(*session).outcome().spread.round() == 0);
  play::moves(*session, "...");
  CHECK_THAT(play::narrated(*session).status_line().news,
             HasSentence(texts::fanouts_compared, {{"own", 4}}));
}

TEST_CASE("In the first step, a tap on a node's disc tells it", "[gossip-protocol-spread]") {
  for (const ImVec2 size : {ImVec2{1000, 560}, ImVec2{390, 410}, ImVec2{335, 352}}) {
    for (const std::uint32_t node : {0U, 1U, 2U, 4U, 6U, 11U}) {
      Session session{sim(), 1};
      play::moves(session, "pick-6 ...");
      Watched watched{session};
      watched.options.size = size;
      watched.frame();
      watched.frame(10);
      for (const auto& area : std::vector{watched.scene.occupied_areas()}) {
        if (area.words == phrase({node + 1}))
          REQUIRE_FALSE(session.perform_gesture(watched.click(area.box.center())));
      }
      CHECK(model_in(session).outcome().picks == std::vector{node});
    }
  }
}
