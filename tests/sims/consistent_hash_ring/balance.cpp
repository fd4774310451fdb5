// The task that balances a ring by hand, loses a node, and cures that with virtual nodes.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <set>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../puzzle_search.hpp"
#include "../sanitized.hpp"
#include "../task_walk.hpp"
#include "consistent_hash_ring/balancing.hpp"
#include "stage/story/task_words.hpp"

using namespace microsims;
using namespace microsims::ring_sim;

namespace {

namespace balance_words = consistent_hash_ring_texts;

// A node is on one of the two free quarters, at its hash, or somewhere that can't be part of a balance.
std::string balancing_position(const Model& model) {
  const auto& ring = dynamic_cast<const ConsistentHashRing&>(model);
  std::string key = phrase({ring.settings().vnodes, " ", ring.outcome().swaps});
  for (NodeId node = 1; node <= balanced_nodes; ++node) {
    const double first = ring.controls().find(placement_id(node, 0))->number();
    const bool matters = first == 0 || first == 270 || first == 360;
    append(key, {ring.nodes().contains(node) ? " " : " no ", matters ? first : -1, "/",
                 ring.controls().find(placement_id(node, 1))->number()});
  }
  return key;
}

const play::Merging balance_merging{"consistent-hash-ring", "balance", balancing_position};

}  // namespace

TEST_CASE("Only swaps across the ring give each node's arcs two heirs",
          "[consistent-hash-ring][puzzles]") {
  const char* const swaps[] = {"",         "swap-1-2", "swap-1-3", "swap-1-4",
                               "swap-2-3", "swap-2-4", "swap-3-4"};
  int tests_won = 0;
  for (const char* first : swaps) {
    for (const char* second : swaps) {
      Session session{*find_sim("consistent-hash-ring"), 1};
      play::open_task(session, "balance");
      play::moves(session, "place-4=360 place-3=270 remove-node-1 split-nodes");
      for (const std::string_view swap : {first, second}) {
        if (!swap.empty()) play::moves(session, swap);
      }
      const Text verdict = play::moves(session, "remove-worst ...");
      const bool is_won = verdict == balance_words::balance_result;
      const auto& ring = play::model_of<ConsistentHashRing>(session);
      CHECK(ring.outcome().change.neighbors == (is_won ? 2 : 1));
      CHECK(ring.sample().gains[ring.sample().busiest] > 0);
      if (!is_won) {
        CHECK(verdict == balance_words::balance_one_heir);
        continue;
      }
      ++tests_won;
      CHECK(ring.outcome().swaps == max_swaps);
      const distributed::Ring& design = ring.compared_change().before;
      for (const distributed::Node& node : design.nodes()) {
        const auto points = design.points_of(node.id);
        const double apart = distributed::Ring::degrees(points[1] - points[0]);
        CHECK((apart > 130 && apart < 230));
      }
    }
  }
  CHECK(tests_won == 2);
}

TEST_CASE("A failed test takes back only the swaps", "[consistent-hash-ring]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    play::Figure figure{"consistent-hash-ring", "", size};
    figure.start_goal(2);
    figure.use("place-4=360,place-3=270,remove-node-1,split-nodes,swap-1-2,swap-3-4,remove-worst");
    figure.settle();
    CHECK_FALSE(figure.verdict().is_final());
    CHECK(figure.shows(balance_words::reset_swaps));
    figure.tap("split-nodes");
    figure.use("swap-1-3,swap-2-4,remove-worst");
    figure.settle();
    CHECK(figure.has_won());
  }
}

TEST_CASE("A test after one swap keeps that swap", "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  figure.start_goal(2);
  figure.use("place-4=360,place-3=270,remove-node-1,split-nodes,swap-1-3,remove-worst");
  figure.settle();
  CHECK(figure.shows(balance_words::swap_again));
  figure.tap("split-nodes");
  figure.use("swap-2-4,remove-worst");
  figure.settle();
  CHECK(figure.has_won());
}

TEST_CASE("The history counts the same keys as the picture", "[consistent-hash-ring]") {
  Session session{*find_sim("consistent-hash-ring"), 1};
  play::open_task(session, "balance");
  play::moves(session, "place-4=360 ...");
  const auto& ring = play::model_of<ConsistentHashRing>(session);
  for (const Mark& mark : ring.record().marks()) CHECK(mark.id != "key-moved");
  CHECK(ring.record().marks().back().words ==
        fill(balance_words::keys_moved, {{"count", ring.sample().moved}, {"all", max_keys}}));
}

TEST_CASE("No single drag balances the ring", "[consistent-hash-ring]") {
  Session session{*find_sim("consistent-hash-ring"), 1};
  play::open_task(session, "balance");
  const auto& ring = play::model_of<ConsistentHashRing>(session);
  for (const NodeId node : {3U, 4U}) {
    for (int degrees = 10; degrees <= 360; degrees += 10)
      CHECK(balancing_of(ring.preview(node, 0, degrees)) == Balancing::uneven);
  }
}

TEST_CASE("Each beat of balancing has its own task, picture and moves", "[consistent-hash-ring]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    play::Figure figure{"consistent-hash-ring", "", size};
    const auto beat = [&](std::initializer_list<const char*> taps, Text note, Text drawn, Text task,
                          const std::set<std::string>& controls) {
      for (const char* target : taps) figure.tap(target);
      figure.settle();
      CHECK(figure.verdict().key == note);
      CHECK(figure.shows(drawn));
      CHECK_THAT(task_words(figure.session().tasks()).task, play::HasSentence(task));
      std::set<std::string> offered;
      for (const Canvas::Target& target : figure.targets()) offered.insert(target.id);
      CHECK(offered == controls);
    };
    figure.start_goal(2);
    beat({"place-4", "place-4=360"}, balance_words::balance_uneven, "2,600",
         balance_words::balance_task, {"place-3", "place-4"});
    beat({"place-3", "place-3=270"}, balance_words::balance_even, balance_words::balanced,
         balance_words::balance_aim_remove,
         {"remove-node-1", "remove-node-2", "remove-node-3", "remove-node-4"});
    beat({"remove-node-2"}, balance_words::balance_ruined, balance_words::hot_spot,
         balance_words::balance_aim_split, {"split-nodes"});
    beat({"split-nodes", "place-1b", "swap-1-3"}, balance_words::balance_split, "4,000",
         balance_words::balance_aim_swap,
         {"place-1b", "place-2b", "place-3b", "place-4b", "remove-worst"});
    beat({"place-4b", "swap-2-4"}, balance_words::balance_last_swap, balance_words::test_it,
         balance_words::balance_aim_swap, {"remove-worst"});
    figure.tap("remove-worst");
    figure.settle();
    CHECK(figure.has_won());
    CHECK(figure.shows(balance_words::load_shared));
  }
}

TEST_CASE("Balancing's task and hints are about the present beat", "[consistent-hash-ring]") {
  Session session{*find_sim("consistent-hash-ring"), 1};
  play::open_task(session, "balance");
  const auto shown = [&](Text text) { return with_placeholders_filled(session.tasks(), text); };
  CHECK(shown(balance_words::balance_hint_1) == balance_words::balance_early_hint_1.view());
  play::moves(session, "place-4=360 ... place-3=270 ... remove-node-1 ...");
  CHECK(shown(balance_words::balance_hint_1) == balance_words::balance_loss_hint_1.view());
  play::moves(session, "split-nodes ... remove-worst ...");
  CHECK(shown(balance_words::balance_hint_1) == balance_words::balance_hint_1.view());
  CHECK(shown(balance_words::balance_task) ==
        fill(balance_words::balance_aim_swap_again, {{"survivable", 4000}}));
}

TEST_CASE("Balancing says why an attempt fails", "[consistent-hash-ring][tasks]") {
  const std::string split = "place-4=360 place-3=270 remove-node-1 split-nodes ";
  const std::string unswapped = split + "remove-worst ...";
  const std::string neighbors = split + "swap-1-2 swap-3-4 remove-worst ...";
  const std::string thrice = split + "swap-1-2 swap-2-3 swap-3-4";
  const std::string dragged = split + "place-3=120";
  const std::string hot{balance_words::hot_spot.view()};
  play::check_outcomes("consistent-hash-ring",
                       {{"balance", unswapped.c_str(), balance_words::balance_one_heir, {hot}},
                        {"balance", neighbors.c_str(), balance_words::balance_one_heir, {hot}},
                        {"balance", thrice.c_str(), balance_words::balance_too_many_swaps},
                        {"balance", dragged.c_str(), balance_words::balance_out_of_order},
                        {"balance", "remove-node-3 ...", balance_words::balance_too_early}});
}
