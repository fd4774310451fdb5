// The figure's gestures, by eye and by ear.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <cmath>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../task_walk.hpp"
#include "consistent_hash_ring/model/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "stage/cast/layout.hpp"
#include "stage/text/figures.hpp"

using namespace microsims;
using namespace microsims::ring_sim;
using Catch::Matchers::ContainsSubstring;

namespace {

namespace figure_words = consistent_hash_ring_texts;

std::string heard_from_ring(const play::Figure& figure) {
  return play::narrated(figure.session()).response().value_or("no response");
}

// The figure under a pointer, with its chips hidden as they are in a page.
struct HeldRing {
  HeldRing(std::string_view query, ImVec2 size)
      : session(play::open(*find_sim("consistent-hash-ring"), query)) {
    watched.options.size = size;
    look();
  }

  void look() {
    watched.frame();
    watched.frame(10);
  }
  void give(const std::vector<Command>& commands) {
    for (const Command& each : commands)
      REQUIRE_FALSE((each.value ? session->set(each.id, *each.value) : session->press(each.id)));
    REQUIRE_FALSE(session->advance(play::long_enough));
    look();
  }
  ImVec2 center_of(std::string_view control) const {
    const Box* box = watched.scene.place_of(control);
    REQUIRE(box);
    return box ? box->center() : ImVec2{};
  }
  void carry(NodeId node, float degrees) {
    const cast::Point center = center_of("follow-key");
    const cast::Point home = center_of(placement_id(node, 0));
    watched.point(home);
    watched.scene.pointer(scene_pane).press();
    watched.frame();
    watched.point(
        cast::polar(center, (home - center).length(), (degrees - 90) / 360 * cast::full_turn));
    look();
  }
  void drop() {
    watched.scene.pointer(scene_pane).release();
    give(watched.frame());
  }
  std::string words() const {
    std::string all = " ";
    for (const auto& area : watched.scene.occupied_areas()) {
      if (!area.words.empty()) append(all, {area.words, " "});
    }
    return all;
  }
  int chips() const {
    const auto& areas = watched.scene.occupied_areas();
    return static_cast<int>(std::count_if(areas.begin(), areas.end(), [&](const auto& area) {
      return area.words == figure_words::remove.view() && area.piece.width > 0;
    }));
  }
  const ConsistentHashRing& model() const { return play::model_of<ConsistentHashRing>(*session); }
  std::string said() const { return play::narrated(*session).status_line().text(); }

  std::unique_ptr<Session> session;
  Watched watched{*session};
};

constexpr ImVec2 figure_boards[] = {play::laptop_figure, play::phone_figure};

}  // namespace

TEST_CASE("The comparison with hash % N has a way back, which changes nothing",
          "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  figure.use("add-node,remove-node");
  figure.settle();
  const auto before = figure.labels();
  figure.tap("compare-hash-mod");
  CHECK(figure.shows(figure_words::show_ring));
  figure.tap("show-ring");
  CHECK(figure.labels() == before);
}

TEST_CASE("From the first screen, keys change owners as a dragged node passes them",
          "[consistent-hash-ring]") {
  for (const ImVec2 size : figure_boards) {
    HeldRing ring{"", size};
    // B is at 106°, and C owns the three keys from there to 240°.
    ring.carry(2, 120);
    CHECK_THAT(ring.words(), ContainsSubstring(" C k5 ") && ContainsSubstring(" C: 3 "));
    ring.drop();
    CHECK_THAT(ring.said(), play::HasSentence(figure_words::placed_past_none, {{"node", "B"}}));
    ring.carry(2, 250);
    CHECK_THAT(ring.words(), ContainsSubstring(" B k5 ") && ContainsSubstring(" C: 0 "));
    CHECK(ring.model().outcome().owned_by(3) == 3);
    ring.drop();
    CHECK_THAT(ring.said(), play::HasSentence(figure_words::placed, {{"count", 3}, {"all", 10}}));
  }
}

TEST_CASE("Dragging a node that can't move says which ones can", "[consistent-hash-ring]") {
  HeldRing ring{"?task=balance", play::laptop_figure};
  const cast::Point center = ring.center_of("follow-key");
  const float orbit = (cast::Point{ring.center_of("place-3")} - center).length();
  Pointer& pointer = ring.watched.scene.pointer(scene_pane);
  ring.watched.point(cast::polar(center, orbit, 0));  // A is at 90°
  pointer.press();
  ring.watched.frame();
  ring.watched.point(center);
  ring.look();
  pointer.release();
  CHECK(ring.watched.frame().empty());
  CHECK(pointer.gestures.refusal.words == figure_words::only_glowing_move.view());
}

TEST_CASE("A tap lifts a node and shows its own chip, until the next move",
          "[consistent-hash-ring]") {
  for (const ImVec2 size : figure_boards) {
    for (const char* query : {"", "?vnodes=50", "?nodes=8&vnodes=2"}) {
      HeldRing ring{query, size};
      for (NodeId node = 1; node <= 5; ++node) {
        INFO(size.x << query << " node " << node);
        CHECK(ring.watched.click(ring.center_of(placement_id(node, 0))).empty());
        ring.look();
        CHECK(ring.watched.scene.pointer(scene_pane).gestures.picked == placement_id(node, 0));
        CHECK(ring.chips() == 1);
        CHECK(ring.watched.click(ring.center_of(removal_id(node))) ==
              std::vector<Command>{{removal_id(node), {}}});
        ring.watched.click(ring.center_of(placement_id(node, 0)));
        ring.session->reset();
        ring.look();
        CHECK(ring.watched.scene.pointer(scene_pane).gestures.picked.empty());
        CHECK(ring.chips() == 0);
      }
    }
  }
}

TEST_CASE("The load can be balanced with two drags, which the bars preview",
          "[consistent-hash-ring]") {
  for (const ImVec2 size : figure_boards) {
    HeldRing ring{"?task=balance", size};
    for (const auto& [node, degrees] : {std::pair<NodeId, int>{3, 360}, {4, 270}}) {
      ring.carry(node, static_cast<float>(degrees));
      const double previewed = ring.model().preview(node, 0, degrees).sample().keys[node];
      CHECK_THAT(ring.words(), ContainsSubstring(localize_number(number_text(previewed, 0))));
      ring.drop();
      CHECK(ring.model().sample().keys[node] == previewed);
    }
    CHECK(ring.session->tasks().status().key == figure_words::balance_even);
  }
}

TEST_CASE("A lifted node's circles are explained, in the figure and in its goals",
          "[consistent-hash-ring]") {
  for (const ImVec2 size : figure_boards) {
    for (const auto& [goal, node] : {std::pair{1, 3U}, {2, 3U}, {3, 6U}}) {
      play::Figure figure{"consistent-hash-ring", "", size};
      figure.start_goal(goal);
      figure.tap(placement_id(node, 0));
      CHECK(figure.shows(fill(figure_words::pick_spot, {{"node", node_label(node)}})));
    }
  }
}

TEST_CASE("The news says why that node left, or why no more can", "[consistent-hash-ring]") {
  for (const auto& [removal, reason] : {std::pair{"remove-node", figure_words::picked_at_random},
                                        {"remove-node-1", figure_words::at_minimum}}) {
    play::Figure figure{"consistent-hash-ring"};
    figure.use(removal);
    figure.settle();
    CHECK_THAT(play::narrated(figure.session()).status_line().news, play::HasSentence(reason));
    CHECK_THAT(heard_from_ring(figure), play::HasSentence(reason));
  }
}

TEST_CASE("The slider brings in one thing at a time", "[consistent-hash-ring]") {
  for (const ImVec2 size : figure_boards) {
    play::Figure figure{"consistent-hash-ring", "", size};
    int before = 0;
    for (int vnodes = 2; vnodes <= max_vnodes; ++vnodes) {
      INFO(vnodes);
      figure.use(phrase({"vnodes=", vnodes}));
      const int things = int{figure.shows("10,000")} +
                         int{figure.shows(figure_words::with_one_each)} +
                         int{figure.shows("Std dev")};
      CHECK((things == before || (things == before + 1 && vnodes > 2)));
      CHECK(figure.shows("k10") != figure.shows("10,000"));
      before = things;
    }
    CHECK(before == 3);
  }
}

TEST_CASE("A press on a disabled button only finishes the ring's animation",
          "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  figure.use("add-node");
  CHECK_FALSE(figure.session().model().is_playing_run());
  figure.use("compare-hash-mod");
  CHECK(figure.shows(figure_words::show_ring));
}

TEST_CASE("A move's count waits for its animation, and a join under a load limit is reported",
          "[consistent-hash-ring]") {
  play::Figure moved{"consistent-hash-ring"};
  moved.use("place-4=350");
  CHECK(moved.said() == fill(figure_words::node_moves, {{"node", "D"}}));
  play::Figure limited{"consistent-hash-ring", "?seed=4&bound=1.25"};
  limited.use("add-node");
  limited.settle();
  CHECK(heard_from_ring(limited) == fill(figure_words::none_joined, {{"node", "F"}, {"all", 10}}));
}

TEST_CASE("A listener hears the sample's size", "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  figure.use("add-node,vnodes=50");
  figure.settle();
  CHECK_THAT(heard_from_ring(figure),
             play::HasSentence(figure_words::peak_load) && ContainsSubstring("10,000"));
}

TEST_CASE("The numbers that prove the ring's lessons are drawn at every size",
          "[consistent-hash-ring]") {
  for (const ImVec2 size :
       {ImVec2{335, 352}, {358, 450}, {390, 560}, {600, 336}, {688, 490}, {1000, 760}}) {
    play::Figure figure{"consistent-hash-ring", "", size};
    for (const char* moves : {"add-node,vnodes=50", "vnodes=6"}) {
      figure.use(moves);
      figure.settle();
      INFO(size.x << " x " << size.y << ": " << figure.said());
      const std::vector<int> numbers = play::whole_numbers_in(figure.said());
      CHECK(numbers.size() >= 2);
      // The slider shows its own value.
      for (const int number : numbers) {
        const std::string written = localize_number(phrase({number}));
        CHECK((number <= max_vnodes || figure.shows(written)));
      }
    }
  }
}

TEST_CASE("The bars of 10,000 keys have their standard deviation beside the expected one",
          "[consistent-hash-ring]") {
  for (const ImVec2 size : {ImVec2{335, 352}, {358, 450}, {600, 336}, {688, 490}}) {
    play::Figure figure{"consistent-hash-ring", "", size};
    figure.use("vnodes=50");
    double squares = 0;
    for (const Pile& pile : play::model_of<ConsistentHashRing>(figure.session()).piles())
      squares += (pile.owned() - 2000) * (pile.owned() - 2000);
    // 2000 × √(4 / 251) for five nodes with 50 positions each.
    CHECK(figure.shows(
        fill(figure_words::deviation,
             {{"measured", number_text(std::sqrt(squares / 5), 0)}, {"expected", 252}})));
  }
}

TEST_CASE("A listener hears how many keys moved and why, once they have landed",
          "[consistent-hash-ring]") {
  play::Figure figure{"consistent-hash-ring"};
  figure.use("add-node");
  CHECK(heard_from_ring(figure).empty());
  figure.settle();
  CHECK_THAT(
      heard_from_ring(figure),
      play::HasSentence(figure_words::few_joined, {{"node", "F"}, {"count", 2}, {"giver", "C"}}) &&
          play::HasSentence(figure_words::why_owner));
  figure.use("remove-node-4");
  figure.settle();
  CHECK_THAT(heard_from_ring(figure),
             play::HasSentence(figure_words::all_left, {{"node", "D"}, {"heir", "A"}}) &&
                 play::HasSentence(figure_words::why_owner));
  figure.use("follow-key=1");
  CHECK_THAT(heard_from_ring(figure),
             play::HasSentence(figure_words::way_of_key, {{"owner", "A"}}));
  figure.use("replicas=2");
  CHECK(heard_from_ring(figure) == fill(figure_words::heard_replicas, {{"count", 2}}));
}

TEST_CASE("The summary has the last change first, and the nodes in clockwise order",
          "[consistent-hash-ring]") {
  ConsistentHashRing ring{1};
  play::press_and_wait(ring, "add-node", play::long_enough);
  const SceneSummary summary = play::narrated(ring).summary();
  CHECK_THAT(summary.items.front(), play::HasSentence(figure_words::node_joined, {{"node", "F"}}));
  CHECK(summary.items.back() ==
        fill(figure_words::clockwise_order, {{"nodes", "A, E, B, F, C and D"}}));
  std::string rows;
  for (const auto& row : summary.table.rows) append(rows, {row[0], " ", row[1], " ", row[2], "; "});
  CHECK(rows == "A 28° 2; E 76° 2; B 106° 1; F 214° 2; C 272° 1; D 353° 2; ");
}

TEST_CASE("The slider's count of migrated keys is called a one-time cost",
          "[consistent-hash-ring]") {
  for (const ImVec2 size : figure_boards) {
    play::Figure figure{"consistent-hash-ring", "", size};
    figure.use("vnodes=50");
    CHECK(figure.shows(figure_words::one_time_cost));
    figure.use("add-node");
    CHECK_FALSE(figure.shows(figure_words::one_time_cost));
  }
}

TEST_CASE("The counter never breaks at its slash", "[consistent-hash-ring]") {
  for (int height = 352; height <= 520; height += 8) {
    play::Figure figure{"consistent-hash-ring", "", {358, static_cast<float>(height)}};
    figure.use("vnodes=50");
    for (const std::string& label : figure.labels()) {
      INFO(height << ": " << label);
      CHECK_FALSE((label.starts_with('/') || label.ends_with('/')));
    }
  }
}
