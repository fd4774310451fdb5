// Checks each task of the Consistent Hash Ring's story against the model and the scene.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <set>

#include "../narrated.hpp"
#include "../puzzle_search.hpp"
#include "../task_walk.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "hash/xxh64.hpp"
#include "owners.hpp"
#include "stage/story/task_words.hpp"
#include "stage/text/figures.hpp"

using namespace microsims;
using namespace microsims::ring_sim;
namespace ring_texts = consistent_hash_ring_texts;
using Catch::Matchers::ContainsSubstring;
using distributed::NodeId;

namespace {

const Sim& ring_figure() {
  return *find_sim("consistent-hash-ring");
}

const ConsistentHashRing& ring_in(const Model& model) {
  return dynamic_cast<const ConsistentHashRing&>(model);
}

// By brute force over the tokens of the nodes that are left, and `gone` can be 0.
int most_keys_without(const distributed::Ring& ring, const ConsistentHashRing& sim, NodeId gone) {
  std::vector<int> loads(9);
  for (const auto& key : sim.outcome().keys) {
    std::pair<Hash, NodeId> nearest{~0u, 0};
    for (const distributed::Node& node : ring.nodes()) {
      for (const auto point : ring.points_of(node.id)) {
        if (node.id != gone) nearest = std::min(nearest, {point - key.point, node.id});
      }
    }
    ++loads[nearest.second];
  }
  return *std::max_element(loads.begin(), loads.end());
}

}  // namespace

TEST_CASE("Only the first node clockwise is accepted as a key's owner",
          "[consistent-hash-ring][tasks]") {
  for (std::uint32_t seed = 1; seed <= play::story_seeds; ++seed) {
    Session session{ring_figure(), seed};
    for (const int round : {0, 1}) {
      const Probe probe = ring_in(session.model()).probe(round);
      const NodeId owner = next_clockwise(ring_in(session.model()), probe.point);
      CHECK(play::scene_shows(session, key_label(probe.index)));
      CHECK_THAT(task_words(session.tasks()).task, ContainsSubstring(key_label(probe.index)));
      for (NodeId node = 1; node <= 5; ++node) {
        if (node == owner) continue;
        CHECK(play::moves(session, phrase({"pick-", node})) ==
              (round == 0 ? ring_texts::look_up_wrong : ring_texts::look_up_wrong_again));
      }
      CHECK(play::moves(session, phrase({"pick-", owner, " ..."})) ==
            (round == 0 ? ring_texts::look_up_right : ring_texts::look_up_result));
    }
  }
}

TEST_CASE("After the first step is won, a pick is about the key on screen",
          "[consistent-hash-ring][tasks]") {
  Session session{ring_figure(), 1};
  play::moves(session, "pick-3 ... pick-1 ... pick-1 ...");
  CHECK(ring_in(session.model()).outcome().missed == 0);
}

TEST_CASE("The specified controls get the status line in the first step",
          "[consistent-hash-ring][tasks]") {
  for (const char* move : {"add-node +500", "add-node ...", "remove-node ...", "vnodes=50"}) {
    Session session{ring_figure(), 1};
    play::moves(session, move);
    CHECK(task_words(session.tasks()).note == play::narrated(session).status_line().news);
  }
}

TEST_CASE("Wherever F lands, one neighbor at most gives up keys", "[consistent-hash-ring][tasks]") {
  for (int degrees = 10; degrees <= 360; degrees += 10) {
    INFO(degrees);
    Session session{ring_figure(), 1};
    play::open_task(session, "add-node");
    REQUIRE(ring_in(session.model()).outcome().owned_by(3) == 4);
    const Text said = play::moves(session, phrase({"place-6=", degrees, " ..."}));
    std::multiset<NodeId> givers;
    for (const auto& key : ring_in(session.model()).outcome().keys) {
      if (key.migrates()) givers.insert(key.from);
    }
    CHECK((said == ring_texts::add_node_result) == (givers == std::multiset<NodeId>{3, 3}));
    CHECK((said == ring_texts::add_node_none) == givers.empty());
    if (!givers.empty()) CHECK(givers.count(*givers.begin()) == givers.size());
    CHECK(play::moves(session, "place-6=180 ...") == ring_texts::add_node_result);
  }
}

TEST_CASE("The hash % N step moves the keys in the picture", "[consistent-hash-ring][tasks]") {
  Session session{ring_figure(), 1};
  play::open_task(session, "hash-mod-n");
  CHECK(play::scene_shows(session, fill(ring_texts::hash_mod, {{"count", 5}})));
  CHECK(play::moves(session, "add-node ...") == ring_texts::hash_mod_n_result);
  const ConsistentHashRing& ring = ring_in(session.model());
  CHECK(ring.outcome().change.by_hash_mod == 9);
  CHECK(ring.outcome().change.moved == 2);
  CHECK(std::abs(ring.compared_change().hash_mod_law() - 5.0 / 6) < 1e-9);
  for (const ImVec2 size : play::scene_sizes) {
    CHECK(play::scene_shows(session, fill(ring_texts::hash_mod, {{"count", 6}}), size));
  }
  CHECK(play::scene_shows(session, fill(ring_texts::new_remainders, {{"count", 9}, {"all", 12}})));
}

TEST_CASE("One neighbor inherits a removed node's keys, and only some removals overload it",
          "[consistent-hash-ring][tasks]") {
  std::set<NodeId> winners;
  for (NodeId node = 1; node <= 6; ++node) {
    Session session{ring_figure(), 1};
    play::open_task(session, "remove-node");
    const Text said = play::moves(session, phrase({"remove-node-", node, " ..."}));
    const ConsistentHashRing& ring = ring_in(session.model());
    for (const auto& key : ring.outcome().keys)
      CHECK((key.from != node || key.owner == ring.outcome().change.neighbor));
    const bool is_overloaded = most_keys_without(ring.ring(), ring, 0) > 4;
    CHECK(said == (is_overloaded ? ring_texts::remove_node_result : ring_texts::remove_node_fine));
    CHECK(play::scene_shows(session, ring_texts::hot_spot) == is_overloaded);
    if (is_overloaded) winners.insert(node);
  }
  CHECK(winners == std::set<NodeId>{3, 4});
}

TEST_CASE("A hot spot has to come from a single removal", "[consistent-hash-ring][tasks]") {
  play::check_outcomes(
      "consistent-hash-ring",
      {{"remove-node", "remove-node-1 +100 remove-node-5 ...", ring_texts::remove_node_twice}});
  Session session{ring_figure(), 1};
  play::open_task(session, "remove-node");
  play::moves(session, "remove-node-1 ...");
  CHECK(session.tasks().status().kind == tasks::Status::Kind::lost);
}

TEST_CASE("The board says why, and agrees with the text by any route",
          "[consistent-hash-ring][tasks]") {
  const std::string two = fill(ring_texts::count_of, {{"count", 2}, {"all", 12}});
  play::check_outcomes(
      "consistent-hash-ring",
      {{"look-up",
        "pick-2",
        ring_texts::look_up_wrong,
        {fill(ring_texts::not_owner, {{"node", "B"}})}},
       {"look-up", "pick-3 ... pick-1 ...", ring_texts::look_up_result, {"A\nk90"}},
       {"add-node", "place-6=200 ...", ring_texts::add_node_result, {two}},
       {"add-node", "place-6=160 ... place-6=200 ...", ring_texts::add_node_result, {two}},
       {"add-node", "place-6=50 ... place-6=200 ...", ring_texts::add_node_result, {two}},
       {"remove-node",
        "remove-node-4 ...",
        ring_texts::remove_node_result,
        {std::string{ring_texts::hot_spot.view()}}}});
}

TEST_CASE("The key to look up isn't counted against a total", "[consistent-hash-ring][tasks]") {
  const Session session{ring_figure(), 1};
  CHECK_FALSE(play::scene_shows(session, counter_text(ring_in(session.model()).turnover())));
}

TEST_CASE("Under hash % N, a key is in the pile of its remainder, and says where it came from",
          "[consistent-hash-ring][tasks]") {
  Session session{ring_figure(), 1};
  play::open_task(session, "hash-mod-n");
  for (const int nodes : {5, 6}) {
    const auto labels = taken_in_scene(session, play::scene_sizes[0]);
    const auto names = key_names(ring_in(session.model()).outcome().keys.size());
    for (std::size_t key = 0; key < names.size(); ++key) {
      const auto name = std::find_if(labels.begin(), labels.end(), [&](const auto& label) {
        return label.words == key_label(key);
      });
      REQUIRE(name != labels.end());
      const std::uint64_t hash = distributed::xxh64(names[key]);
      const auto pile = std::find_if(labels.begin(), labels.end(), [&](const auto& label) {
        return label.words ==
               fill(ring_texts::remainder_is, {{"count", static_cast<int>(hash % nodes)}});
      });
      REQUIRE(pile != labels.end());
      CHECK(std::abs(pile->box.center().x - name->box.center().x) < 2);
    }
    if (nodes == 5) play::moves(session, "add-node ...");
  }
}

TEST_CASE("Virtual nodes even out the bars roughly, and the step says why 5 beat 15",
          "[consistent-hash-ring][tasks]") {
  Session session{ring_figure(), 1};
  play::open_task(session, "virtual-nodes");
  const double with_one = ring_in(session.model()).sample().peak_load;
  play::moves(session, "vnodes=5");
  const double with_5 = ring_in(session.model()).sample().peak_load;
  CHECK(play::moves(session, "vnodes=15") == ring_texts::virtual_nodes_progress);
  const double with_15 = ring_in(session.model()).sample().peak_load;
  CHECK(play::moves(session, "vnodes=50") == ring_texts::virtual_nodes_result);
  const double with_50 = ring_in(session.model()).sample().peak_load;
  CHECK((with_5 < with_15 && 1 < with_50 && with_50 < 1.3 && with_one > 2));
  CHECK(task_words(session.tasks()).sentence ==
        fill(ring_texts::virtual_nodes_result,
             {{"times", number_text(with_50, 2)}, {"before", number_text(with_one, 2)}}));
  CHECK_FALSE(play::scene_shows(session, counter_text(ring_in(session.model()).turnover())));
}

TEST_CASE("With 50 virtual nodes, every survivor gains keys from any removal",
          "[consistent-hash-ring][tasks]") {
  for (NodeId node = 1; node <= 5; ++node) {
    Session session{ring_figure(), 1};
    play::open_task(session, "share-load");
    const double had = ring_in(session.model()).sample().keys[node];
    CHECK(play::moves(session, phrase({"remove-node-", node, " ..."})) ==
          ring_texts::share_load_result);
    const ConsistentHashRing& ring = ring_in(session.model());
    double gained = 0;
    for (const distributed::Node& survivor : ring.nodes()) {
      CHECK(ring.sample().gains[survivor.id] > 0);
      gained += ring.sample().gains[survivor.id];
    }
    CHECK(gained == had);
    CHECK(ring.sample().gains[node] == -had);
  }
  Session session{ring_figure(), 1};
  play::open_task(session, "share-load");
  CHECK(play::moves(session, "vnodes=1 histogram=background remove-node-3 ...") ==
        ring_texts::share_load_too_few);
}

TEST_CASE("The steps with 10,000 keys describe the counts that they draw",
          "[consistent-hash-ring][tasks]") {
  for (const auto& [step, move] :
       {std::pair{"virtual-nodes", "vnodes=5"}, {"share-load", "remove-node-3 ..."}}) {
    Session session{ring_figure(), 1};
    play::open_task(session, step);
    for (const bool has_moved : {false, true}) {
      if (has_moved) play::moves(session, move);
      const ConsistentHashRing& ring = ring_in(session.model());
      CHECK_THAT(play::narrated(ring).describe(), !ContainsSubstring("k1"));
      CHECK(ring.turnover().all == max_keys);
      for (const auto& load : ring.piles()) {
        if (!ring.nodes().contains(load.node)) continue;
        const std::string count = localize_number(number_text(load.owned(), 0));
        CHECK(play::scene_shows(session, count));
        CHECK_THAT(play::narrated(ring).describe(),
                   ContainsSubstring(fill(ring_texts::owns, {{"node", node_label(load.node)},
                                                             {"count", load.owned()}})));
      }
    }
  }
}

TEST_CASE("The only move that evens out four nodes is C's, into A's arc",
          "[consistent-hash-ring][puzzles]") {
  play::search_puzzle(ring_figure(), "one-move", [](const auto& ending) {
    const ConsistentHashRing& ring = ring_in(ending.model);
    CHECK(ending.is_won() == (most_keys_without(ring.ring(), ring, 0) == 3));
    if (!ending.is_won()) return;
    std::multiset<std::pair<NodeId, NodeId>> moves;
    for (const auto& key : ring.outcome().keys) {
      if (key.migrates()) moves.insert({key.from, key.owner});
    }
    CHECK(moves == decltype(moves){{3, 4}, {3, 4}, {1, 3}, {1, 3}, {1, 3}});
  });
}

TEST_CASE("Only an uneven split of A's arc relieves B of its replicas",
          "[consistent-hash-ring][puzzles]") {
  Session session{ring_figure(), 1};
  play::open_task(session, "count-replicas");
  CHECK(ring_in(session.model()).outcome().stored_at(2) == 7);
  play::search_puzzle(ring_figure(), "count-replicas", [](const auto& ending) {
    const ConsistentHashRing& ring = ring_in(ending.model);
    double most = 0;
    for (const auto& load : ring.piles()) most = std::max(most, load.owned() + load.copies);
    CHECK(ending.is_won() == (most <= 4));
    if (!ending.is_won()) return;
    CHECK(ring.outcome().change.neighbor == 1);
    CHECK((ring.outcome().owned_by(6) == 3 && ring.outcome().owned_by(1) == 1));
  });
}

TEST_CASE("The ring names each key's replica, and adds up an overloaded node's keys",
          "[consistent-hash-ring][tasks]") {
  play::check_outcomes(
      "consistent-hash-ring",
      {{"count-replicas",
        "place-6=140 ...",
        ring_texts::count_replicas_over,
        {"3 + 4 = 7", "A\nB\n"}},
       {"count-replicas", "place-6=10 ...", ring_texts::count_replicas_result, {"F\nA\n"}}});
}

TEST_CASE("The attack finds every failure that overloads a node, even on an even ring",
          "[consistent-hash-ring][puzzles]") {
  int even_but_lost = 0;
  const play::Proof proof = play::search_puzzle(ring_figure(), "survive", [&](const auto& ending) {
    const ConsistentHashRing& ring = ring_in(ending.model);
    const distributed::Ring& design = ring.compared_change().before;
    int worst = 0;
    for (NodeId gone = 1; gone <= 5; ++gone)
      worst = std::max(worst, most_keys_without(design, ring, gone));
    CHECK(ending.is_won() == (worst <= 4));
    even_but_lost += !ending.is_won() && most_keys_without(design, ring, 0) == 3;
  });
  if (!MICROSIMS_SANITIZED) CHECK(even_but_lost > 0);
}

TEST_CASE("In the figure, the comparison with hash % N stays until the ring changes",
          "[consistent-hash-ring]") {
  const auto session = play::open(*find_sim("consistent-hash-ring"),
                                  "?seed=1&do=add-node@0,compare-hash-mod@20&at=60");
  const std::string heading = fill(ring_texts::hash_mod, {{"count", 6}});
  CHECK(play::scene_shows(*session, heading));
  REQUIRE_FALSE(session->set("vnodes", 2.0));
  CHECK_FALSE(play::scene_shows(*session, heading));
}
