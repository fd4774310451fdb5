#include "stage/font/fonts.hpp"

#include <imgui.h>
#include <imgui_internal.h>

#include <algorithm>
#include <cmath>

#include "stage/font/atlas.hpp"
#include "stage/font/coverage.hpp"
#include "stage/font/font_data.hpp"
#include "stage/font/typeface.hpp"

namespace microsims {
namespace {

// The radii of the discs in the atlas, in pixels.
constexpr std::array disc_radii{3, 4, 6, 9, 13, 19, 28, 40, 58};
constexpr int max_line_width = IM_DRAWLIST_TEX_LINES_WIDTH_MAX;

constexpr int disc_cell_size(int radius) {
  return 2 * (radius + Disc::margin);
}

// Converts an atlas pixel to texture coordinates. The atlas height isn't known yet, so v stays in
// pixels until AtlasPainter::finish() scales it.
ImVec2 atlas_point(int x, int y) {
  return {static_cast<float>(x) / Atlas::width, static_cast<float>(y)};
}

}  // namespace

GlyphSource fallback_glyph_source = nullptr;

// Glyphs are drawn at fractional x positions, which blurs them at low pixel ratios. To reduce that,
// they are rasterized at twice the horizontal resolution there (oversampling).
GlyphCache::GlyphCache(ImFontAtlas& atlas, float pixel_ratio)
    : atlas_(atlas),
      typeface_(read_typeface(inter)),
      pixel_ratio_(pixel_ratio),
      oversampling_(pixel_ratio < 1.5f ? 2 : 1) {}

// ImGui defines a font's size as the height from ascender to descender, in whole pixels.
ImFont& GlyphCache::new_face(Weight weight, float line_height) {
  ImFont* font = IM_NEW(ImFont);
  atlas_.Fonts.push_back(font);
  font->ContainerAtlas = &atlas_;
  font->FontSize = line_height;
  const float scale = line_height / (typeface_.ascender + typeface_.descender);
  font->Ascent = std::floor(typeface_.ascender * scale + 1);
  font->Descent = -std::floor(typeface_.descender * scale + 1);
  faces_.push_back(
      {static_cast<std::size_t>(weight), {scale * static_cast<float>(oversampling_), scale}});
  return *font;
}

ImFont& GlyphCache::sized_face(Weight weight, float size, float least) {
  const float per_pixel =
      pixel_ratio_ * (typeface_.ascender + typeface_.descender) / typeface_.units_per_em;
  const float line_height = std::max(std::round(size * per_pixel), std::ceil(least * per_pixel));
  for (std::size_t i = 0; i < faces_.size(); ++i) {
    ImFont& font = *atlas_.Fonts[static_cast<int>(i)];
    if (faces_[i].weight == static_cast<std::size_t>(weight) && font.FontSize == line_height) {
      return font;
    }
  }
  return new_face(weight, line_height);
}

float GlyphCache::size_of(const ImFont& font) const {
  return font.FontSize * typeface_.units_per_em / (typeface_.ascender + typeface_.descender) /
         pixel_ratio_;
}

ImFont* GlyphCache::add_face(Weight weight, float size) {
  const float height = typeface_.ascender + typeface_.descender;
  return &new_face(weight, std::floor(size * pixel_ratio_ * height / typeface_.units_per_em));
}

GlyphCache::Face& GlyphCache::face_of(const ImFont& font) {
  std::size_t index = 0;
  while (atlas_.Fonts[static_cast<int>(index)] != &font) ++index;
  return faces_[index];
}

void GlyphCache::ensure_glyphs(ImFont& font, std::string_view text) {
  for (const char *at = text.data(), *const end = at + text.size(); at < end;) {
    unsigned character = static_cast<unsigned char>(*at);
    at += character < 0x80 ? 1 : ImTextCharFromUtf8(&character, at, end);
    if (character >= ' ' && !font.FindGlyphNoFallback(static_cast<ImWchar>(character))) {
      add_glyph(font, static_cast<char16_t>(character));
    }
  }
}

namespace {

// Paints the discs and lines into the atlas, and finalizes all texture coordinates.
class AtlasPainter {
 public:
  AtlasPainter(ImFontAtlas& fonts, Atlas& packer) : fonts_(fonts), packer_(packer) {}

  void add_disc(Disc& disc, int radius, const Atlas::Place& place) {
    const int side = disc_cell_size(radius);
    disc.radius = static_cast<float>(radius);
    disc.from = atlas_point(place.x, place.y);
    disc.to = atlas_point(place.x + side, place.y + side);
    const float center = disc.radius + Disc::margin - 0.5f;
    // Compute one quadrant and mirror it.
    for (int y = 0; y < side / 2; ++y) {
      for (int x = 0; x < side / 2; ++x) {
        const float distance =
            std::hypot(static_cast<float>(x) - center, static_cast<float>(y) - center);
        const float coverage = std::clamp(disc.radius + 0.5f - distance, 0.f, 1.f);
        const int left = place.x + x, right = place.x + side - 1 - x;
        const int top = place.y + y, bottom = place.y + side - 1 - y;
        packer_.pixel(left, top) = packer_.pixel(right, top) = packer_.pixel(left, bottom) =
            packer_.pixel(right, bottom) = static_cast<std::uint8_t>(255 * coverage + 0.5f);
      }
    }
  }

  // Paints the texture for antialiased lines, in which row n has n white pixels in its center.
  // ImGui stretches that row along lines that are n pixels thick, including the blank pixel on each
  // side, which softens the edges.
  void add_lines(const Atlas::Place& place) {
    for (int n = 0; n <= max_line_width; ++n) {
      const int left = place.x + (max_line_width + 2 - n) / 2, y = place.y + n;
      for (int x = left; x < left + n; ++x) packer_.pixel(x, y) = 255;
      const ImVec2 from = atlas_point(left - 1, y), to = atlas_point(left + n + 1, y);
      fonts_.TexUvLines[n] = {from.x, from.y + 0.5f, to.x, to.y + 0.5f};
    }
    // The middle of the last row is solid white, so it doubles as the texel for plain fills.
    fonts_.TexUvWhitePixel = atlas_point(place.x + max_line_width / 2, place.y + max_line_width);
  }

  // Converts every v coordinate from pixels to a fraction of the atlas height, which is now known.
  void finish(Fonts& faces) {
    const float scale = fonts_.TexUvScale.y;
    for (Disc& disc : faces.discs) {
      disc.from.y *= scale;
      disc.to.y *= scale;
    }
    for (ImVec4& line : fonts_.TexUvLines) {
      line.y *= scale;
      line.w *= scale;
    }
    fonts_.TexUvWhitePixel.y *= scale;
  }

 private:
  ImFontAtlas& fonts_;
  Atlas& packer_;
};

}  // namespace

Fonts load_fonts(ImFontAtlas& atlas, float pixel_ratio) {
  atlas.Clear();
  Atlas packer;
  Fonts fonts;
  fonts.scale = 1 / pixel_ratio;
  fonts.glyph_cache = std::make_shared<GlyphCache>(atlas, pixel_ratio);
  fonts.body = fonts.glyph_cache->add_face(Weight::regular, 16);
  fonts.small = fonts.glyph_cache->add_face(Weight::regular, 13);
  fonts.small_strong = fonts.glyph_cache->add_face(Weight::semibold, 13);
  // Sizes are rounded down to whole lines of pixels, which would turn an even 14 into about 13.
  fonts.medium = fonts.glyph_cache->add_face(Weight::regular, 14.1f);
  fonts.medium_strong = fonts.glyph_cache->add_face(Weight::semibold, 14.1f);
  fonts.strong = fonts.glyph_cache->add_face(Weight::semibold, 16);
  fonts.large = fonts.glyph_cache->add_face(Weight::semibold, 20);
  fonts.title = fonts.glyph_cache->add_face(Weight::semibold, 24);
  fonts.display = fonts.glyph_cache->add_face(Weight::semibold, 32);
  const Atlas::Place lines = packer.place(max_line_width + 2, max_line_width + 1);
  std::array<Atlas::Place, disc_radii.size()> discs;
  for (std::size_t i = 0; i < discs.size(); ++i) {
    discs[i] = packer.place(disc_cell_size(disc_radii[i]), disc_cell_size(disc_radii[i]));
  }
  packer.open(atlas);
  AtlasPainter painter{atlas, packer};
  painter.add_lines(lines);
  for (std::size_t i = 0; i < discs.size(); ++i) {
    painter.add_disc(fonts.discs[i], disc_radii[i], discs[i]);
  }
  painter.finish(fonts);
  return fonts;
}

}  // namespace microsims
