// The scene's layout, and how it responds to the pointer.

#include "stage/model/sim.hpp"

#include <catch2/catch_test_macros.hpp>
#include <cmath>

#include "../has_sentence.hpp"
#include "../story_walk.hpp"
#include "consistent_hash_ring/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "stage/session/link.hpp"

using namespace microsims;

namespace {

Box bounds_in_ring_scene(const Watched& watched, std::string_view control) {
  const Box* box = watched.scene.place_of(control);
  REQUIRE(box);
  return box ? *box : Box{};
}

}  // namespace

TEST_CASE("The histogram is below the ring at every size", "[consistent-hash-ring]") {
  const Session session{*find_sim("consistent-hash-ring"), 1};
  const std::string average = fill(consistent_hash_ring_texts::average, {{"count", 2}});
  for (const ImVec2 size : play::scene_sizes) {
    Watched watched{session};
    watched.options.size = size;
    watched.frame();
    const Box ring = bounds_in_ring_scene(watched, "follow-key");
    const auto labels = taken_in_scene(session, size);
    const auto label = std::find_if(labels.begin(), labels.end(),
                                    [&](const auto& each) { return each.words == average; });
    REQUIRE(label != labels.end());
    CHECK(label->box.y > ring.bottom());
  }
}

TEST_CASE("Each arc's tooltip names its owner, and clicking a key selects it",
          "[consistent-hash-ring]") {
  Session session{*find_sim("consistent-hash-ring"), 1};
  session.play_freely();
  Watched watched{session};
  const auto& sim = play::model_of<ConsistentHashRing>(session);
  const ImVec2 center = bounds_in_ring_scene(watched, "follow-key").center();
  const ImVec2 node = bounds_in_ring_scene(watched, "remove-node-1").center();
  const double radius = std::hypot(node.x - center.x, node.y - center.y);
  const auto on_ring = [&](double degrees) {
    const double angle = degrees / 180 * 3.14159265358979;
    return ImVec2{static_cast<float>(center.x + radius * std::sin(angle)),
                  static_cast<float>(center.y - radius * std::cos(angle))};
  };
  for (const double degrees : {10, 50, 91, 180, 310}) {
    INFO(degrees << " degrees");
    const auto point = static_cast<ConsistentHashRing::Point>(degrees / 360 * 4294967296.0);
    const std::string owner = node_label(sim.ring().next(point).owner);
    CHECK_THAT(watched.point(on_ring(degrees)).words,
               play::HasSentence(consistent_hash_ring_texts::node_tip, {{"node", owner}}));
  }
  ImVec2 key;
  for (const auto& label : watched.scene.occupied_areas()) {
    if (label.words == "k5") key = label.box.center();
  }
  CHECK(watched.click(key) == std::vector<Command>{{"follow-key", 5.0}});
}

TEST_CASE("The ring fills a frame's height in a step", "[consistent-hash-ring]") {
  Session session{*find_sim("consistent-hash-ring"), 1};
  REQUIRE_FALSE(session.open_task("add-node"));
  Watched watched{session};
  watched.options.size = {666, 290};
  watched.frame();
  CHECK(bounds_in_ring_scene(watched, "follow-key").height >= 280);
}

TEST_CASE("Tapping a node leaves no tooltip over the migration", "[consistent-hash-ring]") {
  Session session{*find_sim("consistent-hash-ring"), 1};
  session.play_freely();
  Watched watched{session};
  const ImVec2 node = bounds_in_ring_scene(watched, "remove-node-3").center();
  CHECK_FALSE(watched.point(node).words.empty());
  play::press(session, watched.click(node).at(0).id);
  REQUIRE_FALSE(session.advance(0.5));
  CHECK(watched.point(node).words.empty());
}

TEST_CASE("A link to the ring's settings keeps the number of nodes", "[consistent-hash-ring]") {
  const Sim& sim = *find_sim("consistent-hash-ring");
  Session session{sim, 1};
  REQUIRE_FALSE(session.set("nodes", 5.0));
  REQUIRE_FALSE(session.set("place-1", 40.0));
  REQUIRE_FALSE(session.set("place-5", 200.0));
  play::press(session, "remove-node-2");
  std::vector<std::string> warnings;
  const auto opened = open_link(sim, settings_query(session), warnings);
  CHECK(warnings.empty());
  CHECK(opened->find("nodes")->number() == 4);
  CHECK(opened->find("place-1")->number() == 40);
}
