#include <emscripten.h>

#include "stage/font/missing_letters.hpp"
#include "stage/raster/rasterizer.hpp"
#include "stage/window/screen.hpp"

namespace microsims {
namespace {

// These call web/screen/screen.ts.
// clang-format off
EM_JS(void, measure, (Pane pane, Screen::Size* size), {
  HEAPF32.set(Module["surface"]()["sizeOf"](pane), size >> 2);
});
EM_JS(void, paint, (Pane pane, const std::uint32_t* pixels, int width, int height, const PixelBox* changed, int changed_count), {
  const bytes = new Uint8ClampedArray(HEAPU8.buffer, pixels, 4 * width * height);
  Module["surface"]()["paint"](pane, new ImageData(bytes, width, height),
    HEAP32.subarray(changed >> 2, (changed >> 2) + 4 * changed_count));
});
EM_JS(float, draw_browser_glyph, (unsigned character, float em, bool bold, std::uint8_t* cell, int width, int height), {
  const surface = Module["surface"] && Module["surface"]();
  return surface && surface["letter"] ? surface["letter"](character, em, bold, HEAPU8.subarray(cell, cell + width * height), width) : -1;
});
// clang-format on

// Lets the browser draw characters that our font lacks. This runs at startup, because
// still images need it too and they don't create a Screen.
[[gnu::constructor]] void install_browser_glyph_source() {
  fallback_glyph_source = [](unsigned character, float em, bool bold, std::uint8_t* cell, int width,
                             int height) {
    return draw_browser_glyph(character, em, bold, cell, width, height);
  };
}

class PageCanvases : public Screen {
 public:
  Size size(Pane pane) const override {
    Size size;
    measure(pane, &size);
    return size;
  }

  bool show(Pane pane, DrawContext& context, const RenderOptions& options) override {
    while (rasterizers_.size() <= pane) rasterizers_.push_back(std::make_unique<Rasterizer>());
    const std::vector<PixelBox>& changed = rasterizers_[pane]->draw(context, options);
    if (changed.empty()) return false;
    const Bitmap& picture = rasterizers_[pane]->picture();
    paint(pane, picture.pixels.data(), picture.width, picture.height, changed.data(),
          static_cast<int>(changed.size()));
    return true;
  }

 private:
  std::vector<std::unique_ptr<Rasterizer>> rasterizers_;
};

}  // namespace

std::unique_ptr<Screen> page_canvases() {
  return std::make_unique<PageCanvases>();
}

}  // namespace microsims
