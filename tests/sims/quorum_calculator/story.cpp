// Checks each step of the Quorum Calculator's story against the model and the scene.

#include <catch2/catch_test_macros.hpp>

#include "../stage/draw/paper.hpp"
#include "../story_walk.hpp"
#include "quorum_calculator/model.hpp"
#include "quorum_calculator/sloppy_quorum.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/diagrams/kit/sizes.hpp"
#include "stage/scene/space_time.hpp"

using namespace microsims;
namespace texts = quorum_calculator_texts;

TEST_CASE("The Quorum Calculator's scene proves each step", "[quorum-calculator][stories]") {
  for (std::uint32_t seed = 1; seed <= play::story_seeds; ++seed) {
    INFO("seed " << seed);
    Session session{*find_sim("quorum-calculator"), seed};
    const auto model = [&]() -> const QuorumCalculator& {
      return play::model_of<QuorumCalculator>(session);
    };
    const auto finish_step = [&](const char* id, Text answer = "") {
      play::finish_step(session, id);
      const Step& step = session.sim().story().steps[session.story().current()];
      if (!answer.empty()) CHECK(step.answers[step.correct].view() == answer.view());
    };
    const auto check_scene_shows = [&](std::initializer_list<std::string> labels) {
      for (const ImVec2 size : play::scene_sizes) {
        for (const std::string& label : labels) {
          INFO(label << " at a width of " << size.x);
          CHECK(play::scene_shows(session, label, size));
        }
      }
    };
    const auto checkout_shows = [](int version) {
      return phrase({texts::checkout, "\n", price_of(version)});
    };

    finish_step("write");
    CHECK(model().store().missed().size() == 2);
    check_scene_shows({fill(texts::in_flight, {{"count", 2}})});
    for (const ImVec2 size : play::scene_sizes) {
      const bool is_phone = kit::Sizes{{0, 0, size.x, size.y}}.is_phone();
      CHECK(play::scene_shows(session, texts::write_set, size) == !is_phone);
    }

    finish_step("read", texts::guess_one);
    CHECK(model().overlap().size() == 1);
    check_scene_shows(
        {checkout_shows(2), texts::callout_fresh, fill(texts::sum_above, {{"sum", 6}})});

    finish_step("shrink", texts::guess_yes);
    CHECK(model().overlap().empty());
    check_scene_shows(
        {checkout_shows(1), texts::callout_stale, fill(texts::sum_not_above, {{"sum", 5}})});

    finish_step("crash", texts::guess_reads);
    CHECK(model().down() == 2);
    check_scene_shows({checkout_shows(3), texts::callout_fresh, texts::callout_write_failed});

    finish_step("your-turn");
    CHECK(model().quorum() == distributed::Quorum{7, 4, 4});
    check_scene_shows({texts::write_quorum, texts::read_quorum});
    check_scene_shows({fill(texts::can_lose, {{"fact", texts::write_tolerance}, {"count", 3}}),
                       fill(texts::can_lose, {{"fact", texts::read_tolerance}, {"count", 3}})});
  }
}

TEST_CASE("In the Messages tab, a step's outcome is named left of the next step's command",
          "[quorum-calculator][stories]") {
  Session session{*find_sim("quorum-calculator"), 1};
  for (const char* step : {"write", "read", "shrink"}) play::finish_step(session, step);
  Paper paper{900, 500};
  Canvas canvas = paper.canvas();
  draw_space_time(canvas, session, {0, 0, 900, 500});
  const auto box_of = [&](Text words) {
    const auto& areas = canvas.occupied_areas();
    const auto area = std::ranges::find(areas, words.view(), &Canvas::OccupiedArea::words);
    REQUIRE(area != areas.end());
    return area->box;
  };
  CHECK(box_of(texts::moment_fresh).right() <= box_of(texts::simulate_stale_read).x);
}

TEST_CASE("A link from 0.5.0, whose story made an ordinary read, is still in the story",
          "[quorum-calculator][stories]") {
  Session session{*find_sim("quorum-calculator"), 1};
  play::finish_step(session, "write");
  REQUIRE_FALSE(session.press("simulate-read"));
  REQUIRE_FALSE(session.advance(5));
  CHECK(session.model().story().results().size() == 2);
}

TEST_CASE("A sloppy quorum reads stale data after an outage, and a strict one fails the write",
          "[quorum-calculator]") {
  const auto sloppy = play_outage(distributed::QuorumKind::sloppy);
  CHECK(sloppy[0].succeeded);
  CHECK(sloppy[1].is_stale);
  CHECK(sloppy[2].version == sloppy[0].version);

  const auto strict = play_outage(distributed::QuorumKind::strict);
  CHECK_FALSE(strict[0].succeeded);
  CHECK_FALSE(strict[1].is_stale);
  CHECK(strict[2].version == strict[0].version);
}
