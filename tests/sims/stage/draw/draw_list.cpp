#include "stage/draw/draw_list.hpp"

#include <array>
#include <catch2/catch_test_macros.hpp>

#include "random/generator.hpp"
#include "stage/cast/pen.hpp"
#include "stage/raster/rasterizer.hpp"

namespace microsims {
namespace {

// Begins a frame with one shape, and returns whether that was copied.
bool is_copied_in_next_frame(DrawContext& context, float radius) {
  context.begin({100, 80});
  const DrawList::Shape shape{context.draw_list(), ShapeKey{"circle"}.add(radius)};
  if (!shape.is_copied()) context.draw_list().AddCircleFilled({50, 40}, radius, cast::ink);
  return shape.is_copied();
}

TEST_CASE("A shape is copied only from a frame with the same key and the same atlas",
          "[draw_list]") {
  DrawContext context;
  context.set_pixel_ratio(1);
  CHECK_FALSE(is_copied_in_next_frame(context, 10));
  const int vertex_count = context.draw_list().VtxBuffer.Size;
  CHECK(is_copied_in_next_frame(context, 10));
  CHECK(is_copied_in_next_frame(context, 10));
  CHECK(context.draw_list().VtxBuffer.Size == vertex_count);
  CHECK_FALSE(is_copied_in_next_frame(context, 11));
  context.set_pixel_ratio(2);
  CHECK_FALSE(is_copied_in_next_frame(context, 11));
  ImFontAtlasTextureGrow(&context.atlas());
  CHECK_FALSE(is_copied_in_next_frame(context, 11));
}

// Each input of the drawing below is 0 or 1.
using DrawingInputs = std::array<float, 12>;

std::vector<std::uint32_t> draw_with_pen(DrawContext& context, const DrawingInputs& inputs) {
  const auto [dark, fade, x, turn, scale, size, radius, fill, stroke, width, gap, extra] = inputs;
  const RenderOptions options{.size = {160, 120}, .dark = dark > 0};
  const Theme theme = options.theme();
  Tweens tweens;
  Pointer pointer;
  MessageHighlight highlight;
  context.begin(options.size);
  Canvas canvas{{0, 0, 160, 120}, theme,   context.fonts(), context.draw_list(),
                tweens,           pointer, highlight,       false};
  cast::Pen pen{canvas};
  const cast::Pen::Scope faded = pen.fade(fade / 2);
  const cast::Pen::Scope placed = pen.place({10 + x, 10}, 1 + scale / 10, turn / 10);
  const cast::Paint paint{cast::rgb(fill > 0 ? 0x2060c0 : 0x20c060),
                          cast::rgb(stroke > 0 ? 0xc02020 : 0x202020), 2 + width};
  if (extra > 0) pen.disc({5, 5}, 4, paint);  // moves all that follows in the draw list
  pen.disc({100, 100}, 70 + size, paint);
  pen.oval({20, 10}, 9 + size, 5 + radius, paint.fill);
  pen.box({40, 0, 20 + size, 20}, 3 + 3 * radius, paint);
  pen.polygon({{70, 0}, {90, size}, {80, 20}}, paint);
  pen.line({{0, 30}, {30, 30 + size}}, paint.stroke, paint.width);
  pen.dashes({{0, 45}, {60, 45 + size}}, paint.stroke, paint.width, 4 + radius, 5 + gap);
  pen.path(size > 0 ? "M0 60L20 60L9 80Z" : "M0 60L20 60L7 80Z", paint);
  Rasterizer rasterizer;
  rasterizer.draw(context, options);
  return rasterizer.picture().pixels;
}

TEST_CASE("Copying never changes what a pen draws, whichever input changes", "[draw_list]") {
  DrawContext context;
  context.set_pixel_ratio(1);
  distributed::Generator random{3};
  DrawingInputs inputs{};
  for (int frame = 0; frame < 120; ++frame) {
    float& input = inputs[random() % inputs.size()];
    input = 1 - input;
    const std::vector<std::uint32_t> with_copies = draw_with_pen(context, inputs);
    context.draw_list().forget_shapes();
    REQUIRE(with_copies == draw_with_pen(context, inputs));
  }
}

}  // namespace
}  // namespace microsims
