// What the picture does by itself, and when it is pointed at.

#include "stage/model/sim.hpp"

#include <catch2/catch_test_macros.hpp>
#include <cmath>

#include "../has_sentence.hpp"
#include "../play.hpp"
#include "../stage/draw/watched.hpp"
#include "consistent_hash_ring/model.hpp"
#include "consistent_hash_ring/texts.hpp"

using namespace microsims;

TEST_CASE("A key walks to its node once, while the ring is new to the eye",
          "[consistent-hash-ring]") {
  Session session{*find_sim("consistent-hash-ring"), 1};
  Watched watched{session};
  const auto moves_after = [&](float seconds) {
    watched.frame(seconds);
    return watched.scene.moving();
  };
  CHECK(moves_after(0));
  CHECK(moves_after(1.2f));
  CHECK_FALSE(moves_after(1.5f));
  play::press(session, "add-node");
  CHECK_FALSE(session.advance(60));
  (void)moves_after(1);
  session.reset();
  (void)moves_after(1);
  CHECK_FALSE(moves_after(1));
}

TEST_CASE("Every part of the ring tells whose it is, and a click on a key follows it",
          "[consistent-hash-ring]") {
  Session session{*find_sim("consistent-hash-ring"), 1};
  Watched watched{session};
  const auto& sim = play::model_of<ConsistentHashRing>(session);
  const ImVec2 centre = watched.scene.place_of("follow-key")->centre();
  // Clockwise from the top, as the page has the ring.
  const auto place = [&](double degrees, double radius) {
    const double angle = degrees / 180 * 3.14159265358979;
    return ImVec2{static_cast<float>(centre.x + radius * std::sin(angle)),
                  static_cast<float>(centre.y - radius * std::cos(angle))};
  };
  for (double degrees = 5; degrees < 360; degrees += 15) {
    INFO(degrees << " degrees");
    const auto point = static_cast<ConsistentHashRing::Point>(degrees / 360 * 4294967296.0);
    const std::string owner = node_label(sim.ring().next(point).owner);
    CHECK_THAT(watched.point(place(degrees, 98)).words,
               play::HasSentence(consistent_hash_ring_texts::node_tip, {{"node", owner}}));
  }
  const Command asked =
      watched.click(place(distributed::Ring::degrees(sim.keys()[4].point), 75)).at(0);
  REQUIRE_FALSE(session.set(asked.id, *asked.value));
  CHECK(sim.followed() == 4u);
}

TEST_CASE("A tap on a node leaves no words over the keys that move", "[consistent-hash-ring]") {
  Session session{*find_sim("consistent-hash-ring"), 1};
  Watched watched{session};
  const ImVec2 node = watched.scene.place_of("remove-node-3")->centre();
  CHECK_FALSE(watched.point(node).words.empty());
  play::press(session, watched.click(node).at(0).id);
  REQUIRE_FALSE(session.advance(0.5));
  CHECK(watched.point(node).words.empty());
}
