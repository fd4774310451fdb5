#include <catch2/catch_test_macros.hpp>

#include "stage/texts.hpp"
#include "tabletop.hpp"

using namespace microsims;

namespace {

/// A key at (50, 50), with an open spot at (250, 50) that has a chip on it, and a locked one below.
struct Shelf {
  touch::Movable key{"key",
                     "Key",
                     Box::around({50, 50}, 20, 20),
                     {{Box::around({250, 50}, 100, 100), button_action("a")},
                      {Box::around({250, 250}, 100, 100), button_action("locked")}}};
  touch::Move move;
  Tabletop table{[this](Canvas& canvas, const Model& model) {
    touch::tap(canvas, model, Box::around({270, 70}, 30, 30), button_action("b"));
    move = touch::movable(canvas, model, key);
  }};
};

}  // namespace

TEST_CASE("An object goes to a spot by a drag, two taps or two keys", "[touch]") {
  Shelf shelf;
  SECTION("drag") {
    shelf.table.hold({{50, 50}, {270, 70}});
    CHECK(shelf.move.spot == 0);
    CHECK(shelf.move.offset.x == 220);
    shelf.table.release();
  }
  SECTION("two taps, although a chip is on the spot") {
    shelf.table.tap({50, 50});
    CHECK(shelf.move.is_lifted);
    shelf.table.tap({270, 70});
  }
  SECTION("two keys") {
    shelf.table.activate("key");
    shelf.table.activate("a");
  }
  CHECK(shelf.table.gestures == Gestures{{{"a", {}}}});
  CHECK_FALSE(shelf.move.is_lifted);
}

TEST_CASE("A wrong drop says why, and a change of mind doesn't", "[touch]") {
  Shelf shelf;
  shelf.table.swipe({{50, 50}, {250, 250}});
  CHECK(shelf.table.refusal() == Switchboard::reason);
  shelf.table.swipe({{50, 50}, {50, 250}});
  CHECK(shelf.table.refusal() == stage_texts::touch_wrong_spot.view());
  CHECK(shelf.move.offset.y == 200);
  shelf.table.frame(0.49f);
  CHECK(shelf.move.offset.y == 0);
  shelf.key.why_not_there = "Keys go on the ring.";
  shelf.table.swipe({{50, 50}, {50, 250}});
  CHECK(shelf.table.refusal() == shelf.key.why_not_there);
  shelf.table.swipe({{50, 50}, {50, 250}, {55, 55}});
  CHECK(shelf.table.refusal().empty());
  CHECK(shelf.table.gestures.empty());
}

TEST_CASE("Canceling puts an object down, whether it is dragged or picked", "[touch]") {
  Shelf shelf;
  SECTION("dragged") {
    shelf.table.hold({{50, 50}, {250, 50}});
  }
  SECTION("picked") {
    shelf.table.tap({50, 50});
    CHECK(shelf.table.targets.back().is_refused);
  }
  CHECK(shelf.move.is_lifted);
  shelf.table.paper.pointer.cancel();
  shelf.table.release();
  CHECK_FALSE(shelf.move.is_lifted);
  CHECK(shelf.table.gestures.empty());
}

TEST_CASE("An object with nowhere to go is refused", "[touch]") {
  Shelf shelf;
  shelf.key.spots.erase(shelf.key.spots.begin());
  shelf.table.tap({50, 50});
  CHECK(shelf.table.targets.back().is_refused);
  CHECK(shelf.table.refusal() == Switchboard::reason);
  CHECK_FALSE(shelf.move.is_lifted);
}
