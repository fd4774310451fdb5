#pragma once
// The font of all sims: Inter, cut down to the characters that they print (see cmake/fonts.cmake).
// Dear ImGui rasterizes each glyph into its atlas when a text first needs it.
//
//   set_font_file(bytes);  // once
//   const Fonts fonts = load_fonts(atlas, pixel_ratio);
//   fonts.body.draw(draw_list, {10, 10}, fonts.body.line_height(), color, "Node 1");

#include <imgui.h>

#include <array>
#include <string>
#include <string_view>

namespace microsims {

/// Takes the bytes of fonts/inter.ttc from the build folder, which aren't validated. A page must
/// call this before it draws or measures. Other programs have the file compiled in.
void set_font_file(std::string bytes);

/// Inter's height from ascender to descender, in ems.
constexpr float line_height_per_em = (2728 + 680) / 2816.f;

/// The values are the fonts' indices in the file.
enum class Weight { regular, semibold };

/// The font at one size and weight. It is rasterized at a whole number of device pixels, so that
/// the baseline is sharp. All other lengths are in CSS pixels.
struct Face {
  ImFont* font = nullptr;
  float device_height = 0;  // from ascender to descender, which ImGui calls the font's size
  float scale = 1;          // CSS pixels per device pixel

  float line_height() const { return device_height * scale; }
  /// The font size as CSS defines it.
  float em() const;
  float width_of(std::string_view text) const;
  /// Draws `text` from its top left corner, rounded down. A `height` other than line_height()
  /// scales the glyphs' bitmaps.
  void draw(ImDrawList& draw_list, ImVec2 corner, float height, ImU32 color,
            std::string_view text) const;
};

/// A white disc in the font atlas. A circle drawn from it takes two triangles instead of about 60,
/// and its quarters serve as rounded corners.
struct Disc {
  static constexpr int margin = 1;  // padding in pixels, for the antialiased edge
  float radius = 0;                 // in atlas pixels
  ImFontAtlasRectId id = ImFontAtlasRectId_Invalid;
};

/// The text styles and the discs, for one pixel ratio.
struct Fonts {
  Face small;                 // 13 px
  Face small_strong;          // 13 px, semibold
  Face medium;                // 14 px
  Face medium_strong;         // 14 px, semibold
  Face body;                  // 16 px
  Face strong;                // 16 px, semibold
  std::array<Disc, 9> discs;  // in increasing size
  float scale = 1;            // CSS pixels per atlas pixel
  ImFontAtlas* atlas = nullptr;

  /// A face of about `size` CSS pixels, and no less than `least`, for text that is scaled with a
  /// board.
  Face sized_face(Weight weight, float size, float least) const;
  /// Where a disc is in the atlas, including its margin. Measuring or drawing text can move it.
  ImFontAtlasRect place_of(const Disc& disc) const;
};

/// Rebuilds the atlas for a pixel ratio (device pixels per CSS pixel).
Fonts load_fonts(ImFontAtlas& atlas, float pixel_ratio);

}  // namespace microsims
