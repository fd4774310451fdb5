#pragma once
// A scene that a test describes as a function, with a pointer over it.
//
//   Tabletop table{[](Canvas& canvas, const Model& model) { touch::tap(canvas, model, box, action); }};
//   table.swipe({{50, 50}, {90, 50}});
//   CHECK(table.gestures == Gestures{{{"a", {}}}});

#include <functional>

#include "../draw/paper.hpp"
#include "stage/touch/touch.hpp"

namespace microsims {

/// The buttons "a" to "d", a toggle "cut", a slider "place", and two disabled buttons.
class Switchboard : public ModelOf<Switchboard> {
 public:
  static constexpr const char* reason = "It is locked.";
  Switchboard() { declare(); }

  Milliseconds busy_for() const override { return 0ms; }
  void state(Json&) const override {}
  std::string describe() const { return {}; }
  StatusLine status_line() const { return {}; }

 protected:
  void declare() override {
    for (const char* id : {"a", "b", "c", "d"}) controls_.button(id, id, [] {});
    controls_.toggle("cut", "Cut", is_cut_);
    controls_.slider("place", "Place", place_, {0, 400, 1});
    controls_.button("locked", "Locked", [] {}).when([] { return false; }, Text{reason});
    controls_.button("mute", "Mute", [] {}).enabled = [] { return false; };
  }
  void simulate(Milliseconds) override {}

 private:
  int place_ = 0;
  bool is_cut_ = false;
};

/// The commands of each frame that gave any. The stage makes each list one Undo.
using Gestures = std::vector<std::vector<Command>>;

inline touch::Action button_action(const char* id) {
  return {{id, {}}, id};
}

struct Tabletop {
  explicit Tabletop(std::function<void(Canvas&, const Model&)> draw) : scene(std::move(draw)) {
    frame();
  }

  void frame(float seconds = 0) {
    paper.pointer.begin_frame();
    paper.tweens.advance(seconds);
    Canvas canvas = paper.canvas(has_reduced_motion);
    scene(canvas, model);
    if (auto commands = canvas.take_commands(); !commands.empty())
      gestures.push_back(std::move(commands));
    targets = canvas.take_targets();
  }
  void settle() {
    while (paper.pointer.pending()) frame();
    frame();
  }
  /// Presses at the first point and moves through the others, a frame for each.
  void hold(std::initializer_list<ImVec2> points) {
    for (const ImVec2& point : points) {
      paper.pointer.move(point);
      if (&point == points.begin()) paper.pointer.press();
      settle();
    }
  }
  void release() {
    paper.pointer.release();
    settle();
  }
  void swipe(std::initializer_list<ImVec2> points) {
    hold(points);
    release();
  }
  void tap(ImVec2 at) { swipe({at}); }
  void activate(std::string_view id) {
    paper.pointer.activate(id);
    settle();
  }
  /// The id of the one command that a tap there gives, or "" for none.
  std::string tapped(ImVec2 at) {
    gestures.clear();
    tap(at);
    return gestures.empty() ? "" : gestures.at(0).at(0).id;
  }
  const std::string& refusal() const { return paper.pointer.gestures.refusal.words; }

  std::function<void(Canvas&, const Model&)> scene;
  Paper paper{400, 400};
  Switchboard model;
  bool has_reduced_motion = false;
  Gestures gestures;
  std::vector<Canvas::Target> targets;
};

}  // namespace microsims
