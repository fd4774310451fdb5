// The scene's layout, and what selecting a node does.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <cmath>

#include "../stage/draw/watched.hpp"
#include "../story_walk.hpp"
#include "gossip_protocol_spread/view_grid.hpp"
#include "played.hpp"

using namespace microsims;

namespace {

const Sim& sim() {
  return *find_sim("gossip-protocol-spread");
}

}  // namespace

TEST_CASE("Selecting a node crashes it, except during a run", "[gossip-protocol-spread]") {
  Session session{sim(), 1};
  session.show_simulation();
  Watched watched{session};
  // Nodes 1 to 3 are the first three question marks.
  std::vector<ImVec2> centers;
  for (const auto& area : taken_in_scene(session, watched.options.size)) {
    if (area.words == "?") centers.push_back(area.box.center());
  }
  const auto click = [&](std::size_t node) {
    for (const Command& command : watched.click(centers.at(node - 1))) {
      REQUIRE_FALSE(session.set(command.id, *command.value));
    }
  };
  click(2);
  CHECK(play::model_of<Gossip>(session).down_number() == 2);
  press(session, "start");
  REQUIRE_FALSE(session.advance(0.5));
  click(3);
  CHECK(play::model_of<Gossip>(session).down_number() == 2);
  REQUIRE_FALSE(session.advance(play::long_enough));
  click(3);
  CHECK(play::model_of<Gossip>(session).down_number() == 3);
  CHECK_FALSE(play::model_of<Gossip>(session).started());
}

TEST_CASE("No arrow passes through another node", "[gossip-protocol-spread]") {
  // The cluster's share of the scene on a laptop, in a frame at both heights, and on two phones.
  constexpr Box fields[] = {
      {0, 0, 712, 333}, {0, 0, 488, 176}, {0, 0, 488, 260}, {0, 0, 350, 178}, {0, 0, 284, 129}};
  for (std::uint32_t seed = 1; seed <= 3; ++seed) {
    const Gossip model{seed};
    for (const Box& field : fields) {
      GossipGrid grid;
      grid.lay_out(field, model);
      REQUIRE_FALSE(grid.has_dots());
      CHECK(grid.center(4).x < grid.center(3).x);  // rows of four
      for (std::uint32_t pair = 0; pair < 12 * 12; ++pair) {
        const std::uint32_t from = pair / 12, to = pair % 12;
        if (from == to) continue;
        const kit::Path path = grid.route(from, to);
        float closest = field.width;
        for (int step = 0; step <= 100; ++step) {
          const auto [x, y] = path.at(static_cast<float>(step) / 100);
          for (std::uint32_t node = 0; node < 12; ++node) {
            if (node == from || node == to) continue;
            closest =
                std::min(closest, std::hypot(x - grid.center(node).x, y - grid.center(node).y));
          }
        }
        INFO("seed " << seed << ", " << field.width << " × " << field.height << ", from " << from
                     << " to " << to);
        CHECK(closest > grid.radius());
      }
    }
  }
}

TEST_CASE("The specified labels and the chart are in the scene at every size",
          "[gossip-protocol-spread]") {
  Session session{sim(), 1};
  for (const ImVec2 size : play::scene_sizes) {
    const std::string text = play::scene_text(session, size);
    CHECK(std::count(text.begin(), text.end(), '?') == 11);
    CHECK(play::scene_shows(session, texts::down, size));
    CHECK(play::scene_shows(
        session, fill(texts::counter, {{"round", 0}, {"informed", 0}, {"live", 11}}), size));
    CHECK_FALSE(play::scene_shows(session, texts::predicted, size));
  }
  press(session, "start");
  REQUIRE_FALSE(session.advance(1));
  for (const ImVec2 size : play::scene_sizes) {
    CHECK(play::scene_shows(session, texts::predicted, size));
  }
}

TEST_CASE("After the extra round, the chart says when every node knew",
          "[gossip-protocol-spread]") {
  Session session{sim(), 1};
  press(session, "start");
  REQUIRE_FALSE(session.advance(play::long_enough));
  CHECK(play::scene_shows(session,
                          fill(texts::counter, {{"round", 6}, {"informed", 11}, {"live", 11}})));
  CHECK(play::scene_shows(session, "all knew by round 5"));
}
