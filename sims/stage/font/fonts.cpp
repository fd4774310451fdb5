#include "stage/font/fonts.hpp"

#include <imgui_internal.h>

#include <algorithm>
#include <cfloat>
#include <cmath>
#include <utility>

#include "stage/font/missing_letters.hpp"

namespace microsims {
namespace {

// The radii of the discs in the atlas, in pixels.
constexpr std::array disc_radii{3, 4, 6, 9, 13, 19, 28, 40, 58};

std::string& font_file() {
  static std::string bytes;
  return bytes;
}

ImFont* add_font(ImFontAtlas& atlas, Weight weight, float pixel_ratio) {
  ImFontConfig config;
  config.FontData = font_file().data();
  config.FontDataSize = static_cast<int>(font_file().size());
  config.FontDataOwnedByAtlas = false;
  config.FontNo = static_cast<ImU32>(weight);
  // Glyphs are drawn at fractional x positions, which blurs them at low pixel ratios. To reduce
  // that, they are rasterized at twice the horizontal resolution there.
  config.OversampleH = pixel_ratio < 1.5f ? 2 : 1;
  ImFont* font = atlas.AddFont(&config);
  add_missing_letters(atlas, weight, config.OversampleH);
  return font;
}

Disc add_disc(ImFontAtlas& atlas, int radius) {
  const int side = 2 * (radius + Disc::margin);
  ImFontAtlasRect place;
  const Disc disc{static_cast<float>(radius), atlas.AddCustomRect(side, side, &place)};
  const auto pixel = [&](int x, int y) -> unsigned char& {
    return *static_cast<unsigned char*>(atlas.TexData->GetPixelsAt(place.x + x, place.y + y));
  };
  const float center = disc.radius + Disc::margin - 0.5f;
  // Compute one quadrant and mirror it.
  for (int top = 0; top < side / 2; ++top) {
    for (int left = 0; left < side / 2; ++left) {
      const float distance =
          std::hypot(static_cast<float>(left) - center, static_cast<float>(top) - center);
      const float coverage = std::clamp(disc.radius + 0.5f - distance, 0.f, 1.f);
      const int right = side - 1 - left;
      const int bottom = side - 1 - top;
      pixel(left, top) = pixel(right, top) = pixel(left, bottom) = pixel(right, bottom) =
          static_cast<unsigned char>(255 * coverage + 0.5f);
    }
  }
  return disc;
}

}  // namespace

void set_font_file(std::string bytes) {
  font_file() = std::move(bytes);
}

float Face::em() const {
  return line_height() / line_height_per_em;
}

float Face::width_of(std::string_view text) const {
  if (text.empty()) return 0;  // ImGui would call strlen on a possibly null pointer
  return font->CalcTextSizeA(device_height, FLT_MAX, 0, text.data(), text.data() + text.size()).x *
         scale;
}

// ImGui rounds a font's size to whole units of the draw list, which are CSS pixels. So the text is
// laid out in device pixels at the origin, and then scaled into place.
void Face::draw(ImDrawList& draw_list, ImVec2 corner, float height, ImU32 color,
                std::string_view text) const {
  if (text.empty() || (color & IM_COL32_A_MASK) == 0) return;
  constexpr ImVec4 no_clipping{-FLT_MAX, -FLT_MAX, FLT_MAX, FLT_MAX};  // the rasterizer clips
  const int first_vertex = draw_list.VtxBuffer.Size;
  font->RenderText(&draw_list, device_height, {0, 0}, color, no_clipping, text.data(),
                   text.data() + text.size());
  const ImVec2 origin = ImTrunc(corner);
  const float factor = height / device_height;
  ImDrawVert* const end = draw_list.VtxBuffer.end();
  for (ImDrawVert* vertex = draw_list.VtxBuffer.begin() + first_vertex; vertex != end; ++vertex)
    vertex->pos = {origin.x + vertex->pos.x * factor, origin.y + vertex->pos.y * factor};
}

Face Fonts::sized_face(Weight weight, float size, float least) const {
  const float height_per_size = line_height_per_em / scale;
  return {weight == Weight::semibold ? strong.font : body.font,
          std::max(std::round(size * height_per_size), std::ceil(least * height_per_size)), scale};
}

ImFontAtlasRect Fonts::place_of(const Disc& disc) const {
  ImFontAtlasRect place;
  atlas->GetCustomRect(disc.id, &place);
  return place;
}

Fonts load_fonts(ImFontAtlas& atlas, float pixel_ratio) {
  atlas.Clear();
  atlas.Flags = ImFontAtlasFlags_NoMouseCursors;
  atlas.TexDesiredFormat = ImTextureFormat_Alpha8;
  // Most scenes fit in this, which saves packing their glyphs again as the atlas grows.
  atlas.TexMinWidth = 1024;
  atlas.TexMinHeight = 256;
  ImFont* const regular = add_font(atlas, Weight::regular, pixel_ratio);
  ImFont* const semibold = add_font(atlas, Weight::semibold, pixel_ratio);
  const float scale = 1 / pixel_ratio;
  const auto face = [&](ImFont* font, float size) {
    return Face{font, std::floor(size * pixel_ratio * line_height_per_em), scale};
  };
  Fonts fonts;
  fonts.small = face(regular, 13);
  fonts.small_strong = face(semibold, 13);
  // Sizes are rounded down to whole lines of pixels, which would turn an even 14 into about 13.
  fonts.medium = face(regular, 14.1f);
  fonts.medium_strong = face(semibold, 14.1f);
  fonts.body = face(regular, 16);
  fonts.strong = face(semibold, 16);
  for (std::size_t i = 0; i < disc_radii.size(); ++i)
    fonts.discs[i] = add_disc(atlas, disc_radii[i]);
  fonts.scale = scale;
  fonts.atlas = &atlas;
  return fonts;
}

}  // namespace microsims
