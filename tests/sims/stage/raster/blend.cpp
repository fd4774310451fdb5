#include "stage/raster/blend.hpp"

#include <catch2/catch_test_macros.hpp>

#include "random/generator.hpp"
#include "stage/draw/draw_context.hpp"

namespace microsims {
namespace {

TEST_CASE("Blending a whole row gives the same pixels as blending them one by one",
          "[rasterizer]") {
  DrawContext context;
  context.set_pixel_ratio(1);
  const ImFontAtlas& atlas = context.atlas();
  const Disc& disc = context.fonts().discs.back();
  const auto width = static_cast<float>(atlas.TexWidth),
             height = static_cast<float>(atlas.TexHeight);
  const int left = to_fixed(disc.from.x * width), right = to_fixed(disc.to.x * width - 2);
  const int top = to_fixed(disc.from.y * height), bottom = to_fixed(disc.to.y * height - 2);
  distributed::Generator random{3};
  const auto below = [&](int limit) { return static_cast<int>(random() % limit); };
  int covered = 0;
  for (int round = 0; round < 2000; ++round) {
    const int count = 2 + below(200), row = top + below(bottom - top);
    const int from = left + below(right - left), to = left + below(right - left);
    const FixedRamp column{from, (to - from) / count};
    const ImU32 color = IM_COL32(20, 90, 160, round % 2 ? 255 : below(256));
    std::vector<std::uint32_t> whole(count);
    for (std::uint32_t& pixel : whole) pixel = below(8) ? IM_COL32_WHITE : IM_COL32_BLACK;
    std::vector<std::uint32_t> one_by_one = whole;
    blend_textured_row(whole.data(), count, color, atlas, column, row);
    for (int i = 0; i < count; ++i)
      blend_textured_row(&one_by_one[i], 1, color, atlas, column.after(i), row);
    REQUIRE(whole == one_by_one);
    covered += static_cast<int>(std::count(whole.begin(), whole.end(), color));
  }
  CHECK(covered > 50000);
}

}  // namespace
}  // namespace microsims
