#include <catch2/catch_test_macros.hpp>

#include "stage/texts.hpp"
#include "tabletop.hpp"

using namespace microsims;

namespace {

/// An envelope at (100, 100) on its way to (300, 100). "a" delivers it and "b" drops it.
struct Mail {
  const char *deliver = "a", *drop = "b";
  bool has_link = false;
  touch::Feedback feedback;
  Tabletop table{[this](Canvas& canvas, const Model& model) {
    feedback = touch::envelope(canvas, model, Box::around({100, 100}, 46, 30), {300, 100},
                               button_action(deliver), {drop, {}});
    const ImVec2 path[] = {{0, 200}, {400, 200}};
    if (has_link) touch::link(canvas, model, path, {200, 200}, button_action("c"), false);
  }};
};

}  // namespace

TEST_CASE("An envelope is delivered by a tap, a key, or a drag toward its destination", "[touch]") {
  Mail mail;
  SECTION("tap") {
    mail.table.tap({110, 105});
  }
  SECTION("key") {
    mail.table.activate("a");
  }
  SECTION("part of the way") {
    mail.table.hold({{110, 100}, {140, 120}});
    CHECK(mail.feedback.offset.x == 30);
    CHECK(mail.table.gestures.empty());
    mail.table.release();
  }
  SECTION("by a detour across a link, which stays whole") {
    mail.has_link = true;
    mail.table.swipe({{100, 100}, {100, 250}, {300, 110}});
  }
  CHECK(mail.table.gestures == Gestures{{{"a", {}}}});
  CHECK(mail.table.refusal().empty());
}

TEST_CASE("An envelope that isn't delivered springs back", "[touch]") {
  Mail mail;
  SECTION("dragged the wrong way") {
    mail.table.swipe({{100, 100}, {120, 180}});
    CHECK(mail.table.refusal() == stage_texts::touch_wrong_way.view());
  }
  SECTION("refused") {
    mail.deliver = "locked";
    mail.table.frame();
    mail.table.swipe({{100, 100}, {300, 180}});
    CHECK(mail.table.refusal() == Switchboard::reason);
  }
  SECTION("canceled") {
    mail.table.hold({{100, 100}, {300, 180}});
    mail.table.paper.pointer.cancel();
    mail.table.release();
    CHECK(mail.table.refusal().empty());
  }
  CHECK(mail.table.gestures.empty());
  mail.table.frame(0.1f);
  CHECK(mail.feedback.offset.y > 0);
  CHECK(mail.feedback.offset.y < 80);
  mail.table.frame(0.39f);
  CHECK(mail.feedback.offset.y == 0);
  CHECK_FALSE(mail.table.paper.tweens.moving());
}

TEST_CASE("Slicing an envelope drops it, unless the scene has a link to cut", "[touch]") {
  Mail mail;
  mail.table.hold({{100, 50}, {100, 150}});
  CHECK(mail.feedback.is_sliced);
  mail.table.release();
  CHECK(mail.table.gestures == Gestures{{{"b", {}}}});

  mail.table.gestures.clear();
  mail.has_link = true;
  mail.table.swipe({{100, 50}, {100, 150}});
  CHECK(mail.table.refusal() == stage_texts::touch_use_drop.view());
  mail.table.swipe({{100, 50}, {100, 250}});
  CHECK(mail.table.refusal().empty());
  CHECK(mail.table.gestures == Gestures{{{"c", {}}}});
}

TEST_CASE("An envelope says so if it can only be delivered, or only be dropped", "[touch]") {
  Mail mail;
  mail.drop = "";
  mail.table.swipe({{100, 50}, {100, 150}});
  CHECK(mail.table.refusal() == stage_texts::touch_no_drop.view());
  mail.deliver = "";
  mail.drop = "b";
  mail.table.frame();
  mail.table.tap({100, 100});
  CHECK(mail.table.refusal() == stage_texts::touch_no_delivery.view());
  CHECK(mail.table.targets.empty());
  CHECK(mail.table.gestures.empty());
}
