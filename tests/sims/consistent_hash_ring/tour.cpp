// The figure's tour and the move that it invites, by eye and by ear.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "consistent_hash_ring/model/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "hash/xxh64.hpp"

using namespace microsims;
using namespace microsims::ring_sim;

namespace {

namespace tour_words = consistent_hash_ring_texts;

std::string heard_from_ring(const play::Figure& figure) {
  return play::narrated(figure.session()).response().value_or("no response");
}

// Lifts a node as the keyboard does.
std::vector<Canvas::Target> ring_spots_for(play::Figure& figure, std::string_view node) {
  figure.tap(node);
  std::vector<Canvas::Target> spots = figure.targets();
  std::erase_if(spots, [](const auto& each) { return each.kind != Canvas::Target::Kind::spot; });
  return spots;
}

}  // namespace

TEST_CASE("The comparison with hash % N has a way back, which changes nothing",
          "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  figure.use("add-node");
  figure.settle();
  const auto before = figure.labels();
  figure.follow_link();
  CHECK(figure.shows(tour_words::show_ring));
  figure.tap("show-ring");
  CHECK(figure.labels() == before);
  CHECK(figure.link().label == tour_words::idea_two_vnodes.view());
}

TEST_CASE("On any ring, the keyboard has a spot that relieves the busiest node",
          "[consistent-hash-ring]") {
  for (int seed = 1; seed <= 8; ++seed) {
    INFO(seed);
    play::Figure figure{"consistent-hash-ring", phrase({"?seed=", seed})};
    figure.use("add-node,vnodes=50,vnodes=1");
    const auto spots = ring_spots_for(figure, "place-7");
    int successes = 0;
    for (const Canvas::Target& spot : spots) {
      figure.tap(spot.id);
      figure.settle();
      successes += play::HasSentence(tour_words::relieved).match(heard_from_ring(figure));
      figure.tap("place-7");
    }
    CHECK(spots.size() > 2);
    CHECK(successes == 1);
  }
}

TEST_CASE("A listener hears the sample's size and where the busiest arc is",
          "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  figure.use("add-node,vnodes=50");
  figure.settle();
  CHECK_THAT(heard_from_ring(figure), play::HasSentence(tour_words::heard_sample));
  figure.use("vnodes=1");
  figure.settle();
  CHECK_THAT(heard_from_ring(figure),
             play::HasSentence(tour_words::heard_arc, {{"before", "B"}, {"node", "F"}}));
}

TEST_CASE("The numbers that prove the ring's lessons are drawn at every size",
          "[consistent-hash-ring]") {
  for (const ImVec2 size :
       {ImVec2{335, 352}, {358, 450}, {390, 560}, {600, 336}, {688, 490}, {1000, 760}}) {
    play::Figure figure{"consistent-hash-ring", "", size};
    for (const char* moves : {"add-node,vnodes=50", "vnodes=1,place-7=160"}) {
      figure.use(moves);
      figure.settle();
      INFO(size.x << " x " << size.y << ": " << figure.said());
      const std::vector<int> numbers = play::whole_numbers_in(figure.said());
      CHECK(numbers.size() >= 2);
      for (const int number : numbers) CHECK(figure.shows(phrase({number})));
    }
  }
}

TEST_CASE("A listener hears which keys moved and why, once they have landed",
          "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  figure.use("add-node");
  CHECK(heard_from_ring(figure).empty());
  figure.settle();
  CHECK(heard_from_ring(figure) ==
        fill(tour_words::heard_joined,
             {{"node", "F"}, {"keys", "k5 and k10"}, {"neighbor", "C"}, {"count", 2}}));
  figure.use("remove-node-4");
  figure.settle();
  CHECK(heard_from_ring(figure) ==
        fill(tour_words::heard_left, {{"node", "D"}, {"keys", "k1 and k8"}, {"neighbor", "A"}}));
  figure.use("follow-key=1");
  CHECK_THAT(heard_from_ring(figure), play::HasSentence(tour_words::way_of_key, {{"owner", "A"}}));
  figure.use("replicas=2");
  CHECK(heard_from_ring(figure) == fill(tour_words::heard_replicas, {{"count", 2}}));
}

TEST_CASE("The summary has the last change first, and the nodes in clockwise order",
          "[consistent-hash-ring]") {
  ConsistentHashRing ring{1};
  play::press_and_wait(ring, "add-node", play::long_enough);
  const SceneSummary summary = play::narrated(ring).summary();
  CHECK_THAT(summary.items.front(), play::HasSentence(tour_words::node_joined, {{"node", "F"}}));
  CHECK(summary.items.back() ==
        fill(tour_words::clockwise_order, {{"nodes", "A, E, B, F, C and D"}}));
  std::string rows;
  for (const auto& row : summary.table.rows) append(rows, {row[0], " ", row[1], " ", row[2], "; "});
  CHECK(rows == "A 28° 2; E 76° 2; B 106° 1; F 214° 2; C 272° 1; D 353° 2; ");
}

TEST_CASE("The worked example of hash % N is a key that moves", "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring", "?seed=1"};
  figure.use("add-node,remove-node-1");
  figure.settle();
  figure.follow_link();
  figure.settle();
  const auto owners =
      static_cast<const ConsistentHashRing&>(figure.session().model()).hash_mod_owners();
  REQUIRE(owners[0].before == owners[0].after);
  int examples = 0;
  for (std::size_t key = 0; key < owners.size(); ++key) {
    if (!figure.shows(std::to_string(distributed::xxh64(key_names()[key])))) continue;
    CHECK(owners[key].before != owners[key].after);
    ++examples;
  }
  CHECK(examples == 1);
}
