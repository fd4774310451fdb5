#include "stage/draw/theme.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <cmath>

using namespace microsims;

namespace {

// WCAG 2.2, relative luminance and contrast ratio.
double luminance(ImU32 color) {
  const auto part = [&](int shift) {
    const double value = ((color >> shift) & 255) / 255.0;
    return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
  };
  return 0.2126 * part(IM_COL32_R_SHIFT) + 0.7152 * part(IM_COL32_G_SHIFT) +
         0.0722 * part(IM_COL32_B_SHIFT);
}

double contrast(ImU32 a, ImU32 b) {
  const auto [dark, light] = std::minmax({luminance(a), luminance(b)});
  return (light + 0.05) / (dark + 0.05);
}

template <typename Check>
void for_each_hue(const Theme& theme, Check check) {
  for (const Hue& hue : {theme.plain, theme.orange, theme.blue, theme.green, theme.red, theme.gold,
                         theme.teal, theme.purple, theme.accent}) {
    check(hue);
  }
}

void check_text(const Theme& theme, double least) {
  for_each_hue(theme, [&](const Hue& hue) {
    CHECK(contrast(hue.ink, hue.fill) >= 4.5);
    for (const ImU32 ground : {theme.region, theme.panel, theme.card, theme.hover}) {
      for (const ImU32 text : {theme.text, theme.text_soft, hue.text}) {
        CHECK(contrast(text, ground) >= least);
      }
    }
  });
}

void check_lines(const Theme& theme, double least) {
  for_each_hue(theme, [&](const Hue& hue) {
    for (const ImU32 ground : {theme.region, theme.card}) {
      CHECK(contrast(theme.line, ground) >= least);
      CHECK(std::max(contrast(hue.edge, ground), contrast(hue.fill, ground)) >= least);
    }
  });
}

}  // namespace

TEST_CASE("text stands out from all that it stands on by 4.5 to 1", "[theme]") {
  for (const Theme& theme : {light_theme(), dark_theme()}) check_text(theme, 4.5);
}

TEST_CASE("what has a meaning stands out from the drawing region by 3 to 1", "[theme]") {
  for (const Theme& theme : {light_theme(), dark_theme()}) check_lines(theme, 3);
}

TEST_CASE("The cast's text has a contrast of 4.5 to 1, and its pieces 3 to 1", "[theme]") {
  for (const Theme& theme : {light_theme(), dark_theme()}) {
    CHECK(contrast(IM_COL32_WHITE, theme.cloth) >= 4.5);
    for (std::size_t i = 0; i < theme.pieces.size(); ++i) {
      INFO("color " << i);
      const Hue& hue = theme.pieces[i];
      CHECK(contrast(hue.ink, hue.fill) >= 4.5);
      CHECK(contrast(light_theme().pieces[i].text, theme.paper) >= 4.5);
      for (const ImU32 ground : {theme.region, theme.board}) {
        for (const ImU32 text : {hue.text, theme.text, theme.text_soft})
          CHECK(contrast(text, ground) >= 4.5);
        CHECK(std::max(contrast(hue.edge, ground), contrast(hue.fill, ground)) >= 3);
      }
    }
  }
}

TEST_CASE("for people who ask for more contrast text has 7 to 1 and lines have 4.5", "[theme]") {
  for (const Theme& theme : {light_theme(), dark_theme()}) {
    check_text(with_more_contrast(theme), 7);
    check_lines(with_more_contrast(theme), 4.5);
  }
}
