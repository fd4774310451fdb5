// Taps, drags, strokes and waiting messages, by pointer and by keyboard.

#include "stage/diagrams/kit/touch.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>

#include "../draw/paper.hpp"

using namespace microsims;

namespace {

class Board : public ModelOf<Board> {
 public:
  Board() { declare(); }

  Milliseconds busy_for() const override { return 0ms; }
  void state(Json&) const override {}
  std::string describe() const override { return {}; }
  Hint hint() const override { return {}; }

 protected:
  void declare() override {
    controls_.slider("place", "Place", place_, {0, 400, 1});
    controls_.toggle("cut", "Cut", is_cut_);
    for (const char* id : {"deliver", "discard"}) controls_.button(id, id, [] {});
    controls_.button("never", "Never", [] {}).enabled = [] { return false; };
  }
  void simulate(Milliseconds) override {}

 private:
  int place_ = 0;
  bool is_cut_ = false;
};

/// A piece at (50, 50) with spots at (150, 50) and (250, 50), a link from (0, 200) to (400, 200), and a
/// message at (100, 300).
struct Hands {
  Paper paper{400, 400};
  Board board;
  bool is_continuous = false;
  std::vector<Command> commands;
  std::vector<Canvas::Target> targets;
  kit::Drag drag;

  void frame() {
    paper.pointer.begin_frame();
    Canvas canvas = paper.canvas();
    kit::Draggable piece{"piece", "Piece", Box::around({50, 50}, 20, 20), {}};
    for (const float x : {150.f, 250.f})
      piece.spots.push_back({Box::around({x, 50}, 40, 40), {{"place", double{x}}, "Spot"}});
    if (is_continuous) piece.command_at = [](ImVec2 at) { return Command{"place", double{at.x}}; };
    drag = kit::draggable(canvas, board, piece);
    kit::sliceable(canvas, board, kit::straight({0, 200}, {400, 200}), {{"cut", true}, "Cut"});
    kit::draw_waiting_message(canvas, board,
                              {.at = {100, 300},
                               .to = {100, 390},
                               .deliver = {{"deliver", {}}, "Deliver"},
                               .drop = {{"discard", {}}, "Drop"}});
    kit::tap_target(canvas, board, {300, 300, 50, 50}, {{"never", {}}, "Never"});
    for (Command& command : canvas.take_commands()) commands.push_back(std::move(command));
    targets = canvas.take_targets();
  }
  void settle() {
    do frame();
    while (paper.pointer.pending());
    frame();
  }
  void swipe(std::initializer_list<ImVec2> points) {
    frame();  // the pointer aims at what was drawn last
    for (const ImVec2& point : points) {
      paper.pointer.move(point);
      if (&point == points.begin()) paper.pointer.press();
      settle();
    }
    paper.pointer.release();
    settle();
  }
  void activate(std::string_view id) {
    paper.pointer.activate(id);
    settle();
  }
};

using Commands = std::vector<Command>;

}  // namespace

TEST_CASE("Only what can be used is a target, and each is large enough for a finger", "[touch]") {
  Hands hands;
  hands.frame();
  std::string ids;
  for (const Canvas::Target& target : hands.targets) {
    ids += target.id + " ";
    CHECK(std::min(target.box.width, target.box.height) >= 40);
  }
  CHECK(ids == "piece cut deliver discard ");
}

TEST_CASE("A drag, two taps and the keyboard make the same move", "[touch]") {
  Hands hands;
  SECTION("drag") {
    hands.swipe({{50, 50}, {150, 60}, {245, 55}});
  }
  SECTION("two taps") {
    hands.swipe({{50, 50}});
    CHECK(hands.drag.is_lifted);
    hands.swipe({{250, 50}});
  }
  SECTION("keyboard") {
    hands.activate("piece");
    hands.activate("place=250");
  }
  CHECK(hands.commands == Commands{{"place", 250.0}});
  CHECK_FALSE(hands.drag.is_lifted);
}

TEST_CASE("An object that is dropped or tapped beside its spots stays where it was", "[touch]") {
  Hands hands;
  hands.swipe({{50, 50}, {330, 120}});
  hands.swipe({{50, 50}});
  hands.swipe({{330, 120}});
  CHECK_FALSE(hands.drag.is_lifted);
  CHECK(hands.commands.empty());
  hands.is_continuous = true;
  hands.swipe({{50, 50}, {330, 120}});
  CHECK(hands.commands == Commands{{"place", 330.0}});
}

TEST_CASE("A stroke leaves a short trail until it ends, and a dragged object leaves none",
          "[touch]") {
  Hands hands;
  Pointer& pointer = hands.paper.pointer;
  const bool is_on_piece = GENERATE(false, true);
  hands.frame();
  pointer.move({is_on_piece ? 50.f : 340.f, 50});
  pointer.press();
  hands.settle();
  CHECK_FALSE(pointer.gestures.shows_trail);
  for (int y = 60; y <= 160; y += 2) {
    pointer.move({340, static_cast<float>(y)});
    hands.settle();
  }
  CHECK(pointer.gestures.shows_trail == !is_on_piece);
  CHECK(pointer.trail().back().y == 160);
  CHECK(pointer.trail().front().y > 60);
  CHECK(pointer.trail().front().y < 150);
  pointer.release();
  hands.settle();
  CHECK_FALSE(pointer.gestures.shows_trail);
  CHECK(pointer.trail().empty());
}

TEST_CASE("A stroke cuts the link that it crosses, once", "[touch]") {
  Hands hands;
  hands.swipe({{340, 150}, {340, 190}});
  hands.swipe({{50, 50}, {50, 250}});  // dragging the piece across it isn't a stroke
  CHECK(hands.commands.empty());
  SECTION("anywhere") {
    hands.swipe({{340, 150}, {345, 190}, {350, 240}});
  }
  SECTION("within its target") {
    hands.swipe({{200, 190}, {200, 210}});
  }
  SECTION("by a tap") {
    hands.swipe({{200, 200}});
  }
  CHECK(hands.commands == Commands{{"cut", true}});
}

TEST_CASE("A waiting message is delivered by a tap or a drag, and dropped by its cross",
          "[touch]") {
  Hands hands;
  hands.swipe({{100, 300}});
  hands.swipe({{141, 300}});
  hands.swipe({{100, 300}, {105, 350}});
  CHECK(hands.commands == Commands{{"deliver", {}}, {"discard", {}}, {"deliver", {}}});
}
