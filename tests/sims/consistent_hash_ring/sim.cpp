// The scene's layout, and how it responds to the pointer.

#include "stage/model/sim.hpp"

#include <catch2/catch_test_macros.hpp>
#include <set>

#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../scene_text.hpp"
#include "consistent_hash_ring/model/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "stage/cast/layout.hpp"
#include "stage/session/link.hpp"

using namespace microsims;
using namespace microsims::ring_sim;

namespace {

Box bounds_in_ring_scene(const Watched& watched, std::string_view control) {
  const Box* box = watched.scene.place_of(control);
  REQUIRE(box);
  return box ? *box : Box{};
}

constexpr ImVec2 both_ring_boards[] = {{1000, 560}, {390, 410}};

Box ring_label(const Watched& watched, std::string_view words) {
  for (const auto& label : watched.scene.occupied_areas()) {
    if (label.words == words) return label.box;
  }
  FAIL("the scene has no label '" << words << "'");
  return {};
}

}  // namespace

TEST_CASE("The figure has the counter inside the ring and the histogram below it",
          "[consistent-hash-ring]") {
  Session session{*find_sim("consistent-hash-ring"), 1};
  session.navigator().play_freely();
  for (const ImVec2 size : {ImVec2{688, 508}, {690, 385}, {358, 455}, {390, 410}}) {
    Watched watched{session};
    watched.options.size = size;
    watched.frame();
    const Box ring = bounds_in_ring_scene(watched, "follow-key");
    CHECK(ring_label(watched, "C: 3").y > ring.bottom());
    CHECK(play::scene_shows(session, "Keys migrated: 0 / Total keys: 10", size));
    for (const auto& label : watched.scene.occupied_areas()) {
      if (label.words.find("eys") != std::string::npos &&
          label.words.find(':') != std::string::npos)
        CHECK(ring.contains(label.box.center()));
    }
  }
}

TEST_CASE("In a book's column the ring is at least 320 px across", "[consistent-hash-ring]") {
  Session session{*find_sim("consistent-hash-ring"), 1};
  session.navigator().play_freely();
  Watched watched{session};
  watched.options.size = {688, 508};
  watched.frame();
  // The band runs between the keys and the label of 0°, less than a line of text from each.
  const float center = bounds_in_ring_scene(watched, "follow-key").center().y;
  const float band = (ring_label(watched, "k7").y + ring_label(watched, "0°").bottom()) / 2;
  CHECK(2 * (center - band) >= 320);
}

TEST_CASE("Each key's tag names the node that holds it", "[consistent-hash-ring]") {
  Session session{*find_sim("consistent-hash-ring"), 1};
  session.navigator().play_freely();
  for (const char* change : {"add-node", "remove-node-1"}) {
    play::press(session, change);
    REQUIRE_FALSE(session.advance(play::long_enough));
    const auto& keys = play::model_of<ConsistentHashRing>(session).outcome().keys;
    for (std::size_t i = 0; i < keys.size(); ++i)
      CHECK(play::scene_shows(session,
                              phrase({node_label(keys[i].owner), "\n", key_label(i), "\n"})));
  }
}

TEST_CASE("The figure calls no node a hot spot", "[consistent-hash-ring]") {
  namespace texts = consistent_hash_ring_texts;
  Session session{*find_sim("consistent-hash-ring"), 1};
  session.navigator().play_freely();
  play::press(session, "remove-node-3");
  REQUIRE_FALSE(session.advance(play::long_enough));
  CHECK_FALSE(play::scene_shows(session, texts::hot_spot));
}

TEST_CASE("Selecting a key traces it", "[consistent-hash-ring]") {
  Session session{*find_sim("consistent-hash-ring"), 1};
  session.navigator().play_freely();
  Watched watched{session};
  CHECK(watched.click(ring_label(watched, "k5").center()) ==
        std::vector<Command>{{"follow-key", 5.0}});
}

TEST_CASE("No node stands on the band, where it could hide a key's position",
          "[consistent-hash-ring]") {
  const Session session{*find_sim("consistent-hash-ring"), 1};
  for (const ImVec2 size : both_ring_boards) {
    Watched watched{session};
    watched.options.size = size;
    watched.frame();
    const cast::Point center = bounds_in_ring_scene(watched, "follow-key").center();
    // A node's letter is also on its keys, which are nearer.
    const auto distance = [&](std::string_view words) {
      float farthest = 0;
      for (const auto& label : watched.scene.occupied_areas()) {
        if (label.words == words)
          farthest = std::max(farthest, (cast::Point{label.box.center()} - center).length());
      }
      return farthest;
    };
    // k3 hashes to within four degrees of A. Half of the space between them is the band's.
    CHECK(distance("A") - distance("k3") > 0.3f * distance("A"));
  }
}

TEST_CASE("The ring stays in place from one step to the next", "[consistent-hash-ring]") {
  for (const auto& ids : {std::vector{"look-up", "add-node"},
                          {"remove-node", "virtual-nodes", "share-load", "one-move", "survive"}}) {
    std::set<std::pair<float, float>> places;
    for (const char* id : ids) {
      Session session{*find_sim("consistent-hash-ring"), 1};
      REQUIRE_FALSE(session.navigator().open_task(id));
      const Box ring = bounds_in_ring_scene(Watched{session}, "follow-key");
      places.insert({ring.x, ring.width});
    }
    CHECK(places.size() == 1);
  }
}

TEST_CASE("From first load, a change involves one neighbor and virtual nodes always help",
          "[consistent-hash-ring]") {
  const std::uint32_t seed = find_sim("consistent-hash-ring")->default_seed;
  for (const char* change : {"add-node", "remove-node"}) {
    ConsistentHashRing sim{seed};
    play::press_and_wait(sim, change, play::long_enough);
    REQUIRE(sim.outcome().change.moved > 0);
    for (const auto& key : sim.outcome().keys) {
      if (key.migrates())
        CHECK((key.from == sim.outcome().change.neighbor ||
               key.owner == sim.outcome().change.neighbor));
    }
  }
  const ConsistentHashRing sim{seed};
  for (int vnodes = 2; vnodes <= 50; ++vnodes) {
    INFO(vnodes);
    CHECK(sim.spread_with(vnodes).max_over_mean() < sim.spread_with(1).max_over_mean());
    CHECK(sim.spread_with(vnodes).variation() < sim.spread_with(1).variation());
  }
  CHECK(sim.spread_with(50).variation() < sim.spread_with(1).variation() / 4);
}

TEST_CASE("From first load, joins move different numbers of keys, and never none",
          "[consistent-hash-ring]") {
  for (const char* vnodes : {"1", "50"}) {
    ConsistentHashRing sim{find_sim("consistent-hash-ring")->default_seed};
    play::set(sim, "vnodes", vnodes);
    std::set<int> counts;
    while (sim.can_add()) {
      play::press(sim, "add-node");
      counts.insert(sim.outcome().change.moved);
    }
    CHECK(counts.size() > 1);
    CHECK_FALSE(counts.contains(0));
  }
}

TEST_CASE("With replicas, no count of owners is passed off as a change in a pile",
          "[consistent-hash-ring]") {
  for (const bool has_replicas : {false, true}) {
    Session session{*find_sim("consistent-hash-ring"), 1};
    session.navigator().play_freely();
    REQUIRE_FALSE(session.set("replicas", std::string{has_replicas ? "3" : "1"}));
    play::press(session, "add-node");
    REQUIRE_FALSE(session.advance(play::long_enough));
    CHECK((play::model_of<ConsistentHashRing>(session).piles()[2].lost == 2) != has_replicas);
    CHECK(play::HasSentence(consistent_hash_ring_texts::owners_only)
              .match(play::narrated(session).status_line().news) == has_replicas);
  }
}

TEST_CASE("No migration takes more than three seconds to watch", "[consistent-hash-ring]") {
  for (int degrees = 10; degrees <= 360; degrees += 10) {
    ConsistentHashRing sim{1};
    play::set(sim, "place-3", std::to_string(degrees));
    CHECK(seconds_of(sim.busy_for()) / sim.time_scale() <= 3);
  }
}

TEST_CASE("Going back to one virtual node restores what the histogram counted",
          "[consistent-hash-ring]") {
  for (const char* counted : {"shown", "background"}) {
    ConsistentHashRing sim{1};
    play::set(sim, "histogram", counted);
    const bool before = sim.counts_sample();
    for (const char* vnodes : {"2", "50"}) play::set(sim, "vnodes", vnodes);
    CHECK(sim.counts_sample());
    play::set(sim, "vnodes", "1");
    CHECK(sim.controls().find("histogram")->chosen() == counted);
    CHECK(sim.counts_sample() == before);
  }
}

TEST_CASE("A link to the ring's settings keeps the number of nodes", "[consistent-hash-ring]") {
  const Sim& sim = *find_sim("consistent-hash-ring");
  Session session{sim, 1};
  session.navigator().play_freely();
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
