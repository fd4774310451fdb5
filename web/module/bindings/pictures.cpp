// Renders still pictures, which need no canvas. pictures.ts describes each call.

#include <emscripten.h>

#include "../running_sim.hpp"
#include "stage/raster/still.hpp"
#include "stage/raster/task_still.hpp"
#include "stage/story/task_words.hpp"
#include "stage/text/markup.hpp"

// clang-format off
EM_JS(emscripten::EM_VAL, copy_pixels, (const std::uint32_t* pixels, int width, int height), {
  const data = new Uint8ClampedArray(HEAPU8.slice(pixels, pixels + 4 * width * height).buffer);
  return Emval.toHandle({"width": width, "height": height, "data": data});
});
// clang-format on

namespace microsims::bindings {
namespace {

val picture_of(const Bitmap& still) {
  return val::take_ownership(copy_pixels(still.pixels.data(), still.width, still.height));
}

Still printout_options(int width, float pixel_ratio, bool dark) {
  return {.width = width,
          .pixel_ratio = pixel_ratio,
          .dark = dark,
          .for_print = true,
          .fills_frame = true};
}

val picture(int width, float pixel_ratio, bool dark, bool for_print) {
  return picture_of(render_still(session(), {width, pixel_ratio, dark, for_print}));
}

val task_picture(const std::string& id, int width, int height, float pixel_ratio, bool dark) {
  constexpr float max_side = 4096, max_pixel_ratio = 8;
  const auto fits = [&](int length) {
    const float pixels = static_cast<float>(length) * pixel_ratio;
    return length > 0 && pixels >= 1 && pixels <= max_side && pixel_ratio <= max_pixel_ratio;
  };
  if (!fits(width) || !fits(height)) return val::null();
  const auto still = render_solved_task(
      session().sim(), session().run().settings(), id,
      {.width = width, .pixel_ratio = pixel_ratio, .dark = dark, .scene_height = height});
  return still ? picture_of(*still) : val::null();
}

val printout(int width, float pixel_ratio, bool dark) {
  Still options = printout_options(width, pixel_ratio, dark);
  // On a worksheet, a puzzle has to say what it asks for.
  const TaskPlayer& player = session().tasks();
  const bool is_puzzle = player.is_in_task() && player.story()->is_scored(player.index());
  const std::string goal = is_puzzle ? without_markup(task_goal(player)) : std::string{};
  options.caption = goal;
  return picture_of(render_still(session(), options));
}

float printed_height(int width, float pixel_ratio) {
  return still_height(session(), printout_options(width, pixel_ratio, false));
}

}  // namespace

EMSCRIPTEN_BINDINGS(pictures) {
  BIND(picture);
  BIND(task_picture);
  BIND(printout);
  BIND(printed_height);
}

}  // namespace microsims::bindings
