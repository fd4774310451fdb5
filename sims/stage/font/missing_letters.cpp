#include "stage/font/missing_letters.hpp"

#include <imgui_internal.h>

#include <algorithm>
#include <vector>

namespace microsims {
namespace {

// The bitmap that a GlyphSource draws into, which is about two ems high.
struct GlyphCell {
  GlyphCell(float em, int oversampling)
      : height(4 * static_cast<int>(em / 2 + 1)),
        width(height * oversampling),
        pixels(static_cast<std::size_t>(width * height)) {}

  std::uint8_t& at(int x, int y) { return pixels[y * width + x]; }
  int origin_x() const { return width / 4; }
  int baseline() const { return height / 4 * 3; }

  int height;
  int width;
  std::vector<std::uint8_t> pixels;
};

// Draws the hollow square that stands in for a character that can't be drawn.
void draw_missing_glyph_box(GlyphCell& cell, float em, int oversampling) {
  const int side = static_cast<int>(0.75f * em);
  const int stroke_width = 1 + side / 16;
  const int left = cell.origin_x() + static_cast<int>(em / 8) * oversampling;
  for (int y = 0; y < side; ++y) {
    for (int x = 0; x < side * oversampling; ++x) {
      const int from_edge =
          std::min({y, side - 1 - y, x / oversampling, side - 1 - x / oversampling});
      if (from_edge < stroke_width) cell.at(left + x, cell.baseline() - 1 - y) = 255;
    }
  }
}

// Averages each pixel with the one to its left, as ImGui does with its own oversampled glyphs.
void box_filter(GlyphCell& cell) {
  for (int y = 0; y < cell.height; ++y) {
    for (int x = cell.width - 1; x > 0; --x)
      cell.at(x, y) = static_cast<std::uint8_t>((cell.at(x, y) + cell.at(x - 1, y)) / 2);
  }
}

// The right and bottom edges are exclusive, and they are 0 if the cell is blank.
struct InkBounds {
  int left, top, right, bottom;
};

InkBounds ink_bounds(GlyphCell& cell) {
  InkBounds ink{cell.width, cell.height, 0, 0};
  for (int y = 0; y < cell.height; ++y) {
    for (int x = 0; x < cell.width; ++x) {
      if (cell.at(x, y) == 0) continue;
      ink = {std::min(ink.left, x), std::min(ink.top, y), std::max(ink.right, x + 1), y + 1};
    }
  }
  return ink;
}

// ImGui passes either `glyph` or, if it only measures very large text, `advance_only`.
bool load_missing_glyph(ImFontAtlas* atlas, ImFontConfig* source, ImFontBaked* baked, void*,
                        ImWchar character, ImFontGlyph* glyph, float* advance_only) {
  if (character < ' ') return false;
  const float em = baked->Size / line_height_per_em;
  const bool is_bold = static_cast<Weight>(source->FontNo) == Weight::semibold;
  const int oversampling = source->OversampleH == 2 ? 2 : 1;
  GlyphCell cell{em, oversampling};
  float advance = -1;
  if (fallback_glyph_source) {
    advance =
        fallback_glyph_source(character, em, is_bold, cell.pixels.data(), cell.width, cell.height);
  }
  if (!(advance >= 0)) {
    advance = em;
    draw_missing_glyph_box(cell, em, oversampling);
  }
  if (advance_only) {
    *advance_only = advance;
    return true;
  }
  glyph->AdvanceX = advance;

  float shift_x = 0;
  if (oversampling == 2) {
    box_filter(cell);
    shift_x = -0.25f;  // the filter moves the glyph right by a quarter of a device pixel
  }
  const InkBounds ink = ink_bounds(cell);
  if (ink.right == 0) return true;
  glyph->PackId = ImFontAtlasPackAddRect(atlas, ink.right - ink.left, ink.bottom - ink.top);
  // If the atlas is full, draw nothing, but still advance.
  if (glyph->PackId == ImFontAtlasRectId_Invalid) return true;
  const auto to_x = [&](int column) {
    return static_cast<float>(column - cell.origin_x()) / static_cast<float>(oversampling) +
           shift_x;
  };
  const auto to_y = [&](int row) {
    return static_cast<float>(row - cell.baseline()) + baked->Ascent;
  };
  glyph->X0 = to_x(ink.left);
  glyph->Y0 = to_y(ink.top);
  glyph->X1 = to_x(ink.right);
  glyph->Y1 = to_y(ink.bottom);
  glyph->Visible = true;
  ImFontAtlasBakedSetFontGlyphBitmap(
      atlas, baked, source, glyph, ImFontAtlasPackGetRect(atlas, glyph->PackId),
      &cell.at(ink.left, ink.top), ImTextureFormat_Alpha8, cell.width);
  return true;
}

}  // namespace

GlyphSource fallback_glyph_source = nullptr;

void add_missing_letters(ImFontAtlas& atlas, Weight weight, int oversampling) {
  static ImFontLoader loader;
  loader.FontBakedLoadGlyph = load_missing_glyph;
  ImFontConfig config;
  config.MergeMode = true;
  config.FontLoader = &loader;
  config.FontNo = static_cast<ImU32>(weight);
  config.OversampleH = static_cast<ImS8>(oversampling);
  atlas.AddFont(&config);
}

}  // namespace microsims
