// Adds glyphs when they are first used, from the typeface or, if it lacks them, from elsewhere.

#include <imgui_internal.h>

#include <algorithm>
#include <cmath>
#include <cstring>

#include "stage/font/fonts.hpp"
#include "stage/font/latin.hpp"

namespace microsims {
namespace {

constexpr int max_atlas_rows = 32000;  // the rasterizer addresses rows with 15 bits

struct GlyphImage {
  Coverage bitmap;
  float advance;  // the advance width, in pixels
};

// Crops a cell to its nonblank pixels, positioned relative to the glyph's origin.
Coverage crop_to_glyph(const std::vector<std::uint8_t>& cell, int width, int height) {
  int left = width, top = height, right = 0, bottom = 0;
  for (int y = 0; y < height; ++y) {
    for (int x = 0; x < width; ++x) {
      if (cell[y * width + x] == 0) continue;
      left = std::min(left, x), right = std::max(right, x + 1);
      top = std::min(top, y), bottom = y + 1;
    }
  }
  if (right == 0) return {};
  Coverage bitmap{left - width / 4, top - height / 4 * 3, right - left, bottom - top, {}};
  for (int y = top; y < bottom; ++y) {
    for (int x = left; x < right; ++x) bitmap.pixels.push_back(cell[y * width + x]);
  }
  return bitmap;
}

// Draws the hollow square that stands in for a character that can't be drawn.
void draw_missing_glyph_box(std::vector<std::uint8_t>& cell, int width, int height, float em) {
  const int oversampling = width / height, side = static_cast<int>(0.75f * em),
            stroke_width = 1 + side / 16;
  const int left = width / 4 + static_cast<int>(em / 8) * oversampling, bottom = height / 4 * 3;
  for (int y = 0; y < side; ++y) {
    for (int x = 0; x < side * oversampling; ++x) {
      const int from_edge =
          std::min({y, side - 1 - y, x / oversampling, side - 1 - x / oversampling});
      if (from_edge < stroke_width) cell[(bottom - 1 - y) * width + left + x] = 255;
    }
  }
}

// Gets a glyph from fallback_glyph_source, or draws a box if that is unset or fails.
GlyphImage fallback_glyph(char16_t character, float em, bool bold, int oversampling) {
  const int height = 4 * static_cast<int>(em / 2 + 1), width = height * oversampling;
  std::vector<std::uint8_t> cell(static_cast<std::size_t>(width * height));
  float advance = fallback_glyph_source
                      ? fallback_glyph_source(character, em, bold, cell.data(), width, height)
                      : -1;
  if (!(advance >= 0)) {
    advance = em;
    draw_missing_glyph_box(cell, width, height, em);
  }
  return {crop_to_glyph(cell, width, height), advance};
}

GlyphImage image_of(const Glyph& glyph, std::size_t weight, const GlyphPlacement& placement) {
  return {rasterize(glyph.outlines[weight], placement), glyph.advances[weight] * placement.scale_y};
}

// English text never gets here, so noinline lets the module splitter load this with a translation.
[[gnu::noinline]] GlyphImage foreign_glyph(const Typeface& typeface, char16_t character,
                                           std::size_t weight, const GlyphPlacement& placement,
                                           int oversampling) {
  // latin_glyph() has nothing from U+2100 up, so skip it there to avoid loading its data.
  const auto latin = character < 0x2100 ? latin_glyph(typeface, character) : std::nullopt;
  return latin ? image_of(*latin, weight, placement)
               : fallback_glyph(character, placement.scale_y * typeface.units_per_em, weight > 0,
                                oversampling);
}

}  // namespace

// Allocates atlas space for an added glyph, growing the atlas if needed. Returns nullopt if it is
// full. TexHeight must not change, because existing texture coordinates are fractions of it. The
// new rows therefore have a vertical texture coordinate greater than 1, which our rasterizer
// accepts.
[[gnu::noinline]] std::optional<Atlas::Place> GlyphCache::allocate_glyph_space(Face& face,
                                                                               int width,
                                                                               int height) {
  used_rows_ = std::max(used_rows_, atlas_.TexHeight);
  allocated_rows_ = std::max(allocated_rows_, atlas_.TexHeight);
  // Each face gets its own shelf, since its glyphs have similar heights.
  if (face.next.x + width >= Atlas::width || height >= face.shelf_height) {
    const int new_shelf_height =
        std::max(height + 1, static_cast<int>(face.placement.scale_y * typeface_.units_per_em) + 3);
    if (width + 2 > Atlas::width || used_rows_ + new_shelf_height > max_atlas_rows)
      return std::nullopt;
    face.next = {1, used_rows_};
    face.shelf_height = new_shelf_height;
    used_rows_ += new_shelf_height;
  }
  if (used_rows_ > allocated_rows_) {
    const auto old_size = static_cast<std::size_t>(allocated_rows_) * Atlas::width;
    allocated_rows_ = used_rows_ + used_rows_ / 2;
    const auto size = static_cast<std::size_t>(allocated_rows_) * Atlas::width;
    auto* const grown = static_cast<unsigned char*>(ImGui::MemAlloc(size));
    std::memcpy(grown, atlas_.TexPixelsAlpha8, old_size);
    std::memset(grown + old_size, 0, size - old_size);
    ImGui::MemFree(atlas_.TexPixelsAlpha8);
    atlas_.TexPixelsAlpha8 = grown;
  }
  const Atlas::Place place = face.next;
  face.next.x += width + 1;
  return place;
}

[[gnu::noinline]] void GlyphCache::add_glyph(ImFont& font, char16_t character) {
  Face& face = face_of(font);
  const float x_scale = static_cast<float>(oversampling_);
  const auto own = std::find_if(typeface_.glyphs.begin(), typeface_.glyphs.end(),
                                [&](const Glyph& glyph) { return glyph.character == character; });
  auto [coverage, advance] =
      own != typeface_.glyphs.end()
          ? image_of(*own, face.weight, face.placement)
          : foreign_glyph(typeface_, character, face.weight, face.placement, oversampling_);
  if (oversampling_ == 2) box_filter(coverage);
  const auto slot = allocate_glyph_space(face, coverage.width, coverage.height);
  if (!slot) coverage = {};  // the atlas is full: draw nothing, but still advance
  const auto [x, y] = slot.value_or(Atlas::Place{});
  for (int row = 0; row < coverage.height; ++row) {
    std::copy_n(coverage.pixels.begin() + row * coverage.width, coverage.width,
                atlas_.TexPixelsAlpha8 + (y + row) * Atlas::width + x);
  }
  const auto to_u = [&](int at) { return static_cast<float>(at) * atlas_.TexUvScale.x; };
  const auto to_v = [&](int at) {
    return static_cast<float>(at) / static_cast<float>(atlas_.TexHeight);
  };
  // box_filter() shifts an oversampled glyph right by a quarter of a device pixel, so undo that.
  const float left = static_cast<float>(coverage.left) / x_scale - (oversampling_ == 2 ? 0.25f : 0);
  const float top = font.Ascent + static_cast<float>(coverage.top);
  font.AddGlyph(nullptr, character, left, top, left + static_cast<float>(coverage.width) / x_scale,
                top + static_cast<float>(coverage.height), to_u(x), to_v(y),
                to_u(x + coverage.width), to_v(y + coverage.height), advance);
  // Update ImGui's lookup tables directly. BuildLookupTable() would scan all 65,000 code points for
  // each glyph.
  font.GrowIndex(character + 1);
  font.IndexAdvanceX[character] = advance;
  font.IndexLookup[character] = static_cast<ImWchar>(font.Glyphs.Size - 1);
  font.FallbackGlyph = font.FindGlyphNoFallback(font.FallbackChar);
  ++rasterized_count_;
}

}  // namespace microsims
