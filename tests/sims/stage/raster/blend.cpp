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
  const ImTextureData& atlas = *context.atlas().TexData;
  const ImFontAtlasRect disc = context.fonts().place_of(context.fonts().discs.back());
  const int left = to_fixed(disc.x), right = to_fixed(disc.x + disc.w - 2);
  const int top = to_fixed(disc.y), bottom = to_fixed(disc.y + disc.h - 2);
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

TEST_CASE("Above the atlas's first row, there is nothing to blend", "[rasterizer]") {
  ImTextureData atlas;
  atlas.Create(ImTextureFormat_Alpha8, 4, 4);
  std::fill_n(atlas.Pixels, 3, 255);
  const auto blended_at = [&](double row) {
    std::uint32_t pixel = IM_COL32_WHITE;
    blend_textured_row(&pixel, 1, IM_COL32_BLACK, atlas, {0, 0}, to_fixed(row));
    return pixel;
  };
  CHECK(blended_at(0) == IM_COL32_BLACK);
  CHECK(blended_at(-0.5) == blended_at(0.5));
}

}  // namespace
}  // namespace microsims
