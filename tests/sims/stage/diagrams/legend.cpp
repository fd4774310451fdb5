#include "stage/diagrams/legend.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../draw/paper.hpp"

using namespace microsims;

namespace {

std::vector<LegendEntry> entries() {
  const Theme& theme = light_theme();
  return {{Sign::disc, theme.orange, "W: written"},
          {Sign::line, theme.blue, "R: read"},
          {Sign::dashes, theme.green, "both: fresh"}};
}

}  // namespace

TEST_CASE("A legend stands in one line,  then in several lines", "[legend]") {
  Paper paper;
  const auto place = [&](float width) {
    return lay_out_legend(paper.canvas(), {0, 0, width, 20}, entries());
  };
  const auto roomy = place(900);
  CHECK(roomy[0].y == roomy[2].y);
  const auto wrapped = place(150);
  CHECK(wrapped[0].y < wrapped[2].y);
  CHECK((wrapped[0].y + wrapped[2].y) / 2 == 10);
}

TEST_CASE("No entry of a legend leaves its box where words allow", "[legend]") {
  Paper paper;
  for (float width = 200; width <= 1000; width += 20) {
    const auto placed = lay_out_legend(paper.canvas(), {50, 0, width, 20}, entries());
    for (const ImVec2 entry : placed) {
      CHECK(entry.x >= 50);
      CHECK(entry.x < 50 + width);
    }
  }
}
