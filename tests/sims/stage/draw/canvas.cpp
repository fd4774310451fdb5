#include "stage/draw/canvas.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>

#include "paper.hpp"

using namespace microsims;

TEST_CASE("Values glide to where they are wanted, in whatever order they are asked for",
          "[canvas]") {
  Tweens tweens;
  const auto toward = [&](const char* key, float target) {
    return tweens.toward(key, target, 0.25f, false);
  };
  CHECK(toward("a", 1) == 1);  // where it begins
  CHECK(toward("b", 5) == 5);
  CHECK(toward("c", 3) == 3);
  tweens.advance(0.1f);
  CHECK_FALSE(tweens.moving());
  CHECK(toward("c", 3) == 3);
  CHECK(toward("b", 7) == 5);
  CHECK(toward("a", 1) == 1);
  CHECK(tweens.moving());
  tweens.advance(0.1f);
  const float on_its_way = toward("b", 7);
  CHECK(on_its_way > 5);
  CHECK(on_its_way < 7);
  CHECK(toward("c", 3) == 3);
  tweens.advance(1);
  CHECK_FALSE(tweens.moving());
  CHECK(toward("b", 7) == 7);
  // Nobody asked for it in the last frame: it begins anew.
  CHECK(toward("a", 9) == 9);
  CHECK(toward("d", 4) == 4);
  CHECK(tweens.toward("b", 2, 0.25f, true) == 2);
}

TEST_CASE("A rounded box takes up its box, a framed one has its edge inside", "[canvas]") {
  constexpr ImU32 red = IM_COL32(200, 0, 0, 255), blue = IM_COL32(0, 0, 200, 255);
  Paper paper;
  for (const Box& box : {Box{10, 20, 100, 40}, Box{10, 20, 6, 40}, Box{10, 20, 100, 4}}) {
    paper.canvas().framed(box, {red, blue, 0, 0}, 8, 1);
    const Box edge = paper.extent(blue), inside = paper.extent(red);
    // Beyond it is the soft margin of the discs, less than a quarter of the radius.
    const float soft = std::min({8.f, box.width / 2, box.height / 2}) / 4;
    CHECK_THAT(edge.x, Catch::Matchers::WithinAbs(box.x - soft / 2, soft / 2 + 0.01));
    CHECK_THAT(edge.right(), Catch::Matchers::WithinAbs(box.right() + soft / 2, soft / 2 + 0.01));
    CHECK_THAT(edge.bottom(), Catch::Matchers::WithinAbs(box.bottom() + soft / 2, soft / 2 + 0.01));
    CHECK(inside.x > edge.x);
    CHECK(inside.bottom() < edge.bottom());
  }
  paper.canvas().rounded({10, 20, 0, 40}, red, 8);
  CHECK(paper.vertices(red) == 0);
}

TEST_CASE("A line ends in the frame that it begins in, as long as it can be read", "[canvas]") {
  const Theme& theme = light_theme();
  Paper paper{400, 300};
  const Canvas canvas = paper.canvas();
  const auto right_of = [&](float x, std::string_view text) {
    const ImU32 color = theme.red.text;
    canvas.text({x, 50}, text, {.color = color});
    return paper.extent(color).right();
  };
  canvas.framed({20, 20, 100, 60}, theme.plain, 8);
  CHECK(right_of(30, "twelve signs") <= 120);
  // In the page, but not in the frame.
  CHECK(right_of(200, "twelve signs") > 250);
  CHECK(right_of(330, "ten signs.") <= 400);
}

TEST_CASE("A number goes with the word before it, unless that ends a clause", "[canvas]") {
  Paper paper;
  const auto height = [&](std::string_view text) {
    return paper.canvas().paragraph({0, 0}, 1, text);  // no two words fit
  };
  const float line = height("Node");
  CHECK(height("Node 1 leads") == 2 * line);
  CHECK(height("It takes 3 ms. 99 of them") == 6 * line);
  CHECK(height("Writes, 3 of them") == 4 * line);
}

TEST_CASE("Text that doesn't fit at 12 px is truncated instead of shrinking further", "[canvas]") {
  Paper paper;
  const Canvas canvas = paper.canvas();
  const float width = canvas.text_width("replication lag");
  canvas.text({0, 20}, "replication lag", {.max_width = 0.8f * width});
  CHECK(canvas.occupied_areas().back().words == "replication lag");
  canvas.text({0, 50}, "replication lag", {.max_width = 0.5f * width});
  CHECK(canvas.occupied_areas().back().words.ends_with("…"));
  CHECK(canvas.occupied_areas().back().box.width <= 0.5f * width);
}
