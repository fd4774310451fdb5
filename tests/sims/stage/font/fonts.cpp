#include "stage/font/fonts.hpp"

#include <imgui_internal.h>

#include <algorithm>
#include <catch2/catch_approx.hpp>
#include <catch2/catch_test_macros.hpp>
#include <string>

#include "stage/draw/draw_context.hpp"

namespace microsims {
namespace {

ImFontBaked& glyphs_of(const Face& face) {
  return *face.font->GetFontBaked(face.device_height);
}

int texel_at(const ImFontAtlas& atlas, float u, float v) {
  const ImTextureData& texture = *atlas.TexData;
  const auto x = static_cast<int>(u * static_cast<float>(texture.Width));
  const auto y = static_cast<int>(v * static_cast<float>(texture.Height));
  return texture.Pixels[y * texture.Width + x];
}

TEST_CASE("Every character that the sims print is there in both weights", "[fonts]") {
  ImFontAtlas atlas;
  const Fonts fonts = load_fonts(atlas, 1);
  std::u16string characters = u"°±²·¼½×ëλφ–—‘’“”…←→−√∞≠≤≥ÄÖÜäöüß„‚ÁÉÍÓÚÑáéíóúñ¿¡«»";
  for (char16_t each = u'!'; each <= u'~'; ++each) characters.push_back(each);
  for (const Face& face : {fonts.body, fonts.strong}) {
    for (const char16_t each : characters) {
      INFO("character " << int{each});
      CHECK(face.font->IsGlyphInFont(each));
      CHECK(glyphs_of(face).FindGlyph(each)->Visible);
      CHECK(glyphs_of(face).GetCharAdvance(each) > 0);
    }
    for (const char16_t blank : std::u16string_view{u" \u00a0\u202f"}) {
      CHECK_FALSE(glyphs_of(face).FindGlyph(blank)->Visible);
      CHECK(glyphs_of(face).GetCharAdvance(blank) > 0);
    }
  }
}

TEST_CASE("A face is as high as its em and the pixel ratio ask for, in whole pixels", "[fonts]") {
  ImFontAtlas atlas;
  const Fonts fonts = load_fonts(atlas, 2);
  CHECK(fonts.scale == 0.5f);
  CHECK(fonts.small.device_height == 31);  // 2 x 13 x 3408 / 2816, rounded down
  CHECK(fonts.body.device_height == 38);
  CHECK(fonts.strong.device_height == 38);
  CHECK(glyphs_of(fonts.body).Ascent == 31);
  CHECK(glyphs_of(fonts.body).Descent == -8);
}

// Inter has 2,816 units to the em, and 3,408 from ascender to descender.
TEST_CASE("A letter advances by its fraction of a pixel", "[fonts]") {
  ImFontAtlas atlas;
  const Fonts fonts = load_fonts(atlas, 1);
  CHECK(fonts.body.width_of("M") == Catch::Approx(2504.f * 19 / 3408));
  CHECK(fonts.strong.width_of("M") == Catch::Approx(2552.f * 19 / 3408));
  CHECK(fonts.body.width_of("—") == Catch::Approx(fonts.body.em()));
  CHECK(fonts.body.width_of({}) == 0);
}

TEST_CASE("Letters stand on the baseline", "[fonts]") {
  ImFontAtlas atlas;
  ImFontBaked& body = glyphs_of(load_fonts(atlas, 2).body);
  CHECK(body.FindGlyph('H')->Y1 == body.Ascent);
  CHECK(body.FindGlyph('H')->Y0 == body.Ascent - 23);  // 2,048 units high
  CHECK(body.FindGlyph('p')->Y1 > body.Ascent);
}

TEST_CASE("Where pixels are large, letters are kept twice as wide as they are drawn", "[fonts]") {
  ImFontAtlas atlas;
  for (const float ratio : {1.f, 2.f}) {
    ImFontBaked& body = glyphs_of(load_fonts(atlas, ratio).body);
    for (const char16_t letter : {u'H', u'节'}) {
      const ImFontGlyph& glyph = *body.FindGlyph(letter);
      const float kept = (glyph.U1 - glyph.U0) * static_cast<float>(atlas.TexData->Width);
      CHECK(kept == Catch::Approx((glyph.X1 - glyph.X0) * (ratio == 1 ? 2 : 1)));
    }
  }
}

TEST_CASE("A glyph is rasterized when a face first needs it", "[fonts]") {
  ImFontAtlas atlas;
  const Fonts fonts = load_fonts(atlas, 2);
  CHECK_FALSE(glyphs_of(fonts.body).IsGlyphLoaded('A'));
  fonts.body.width_of("Anna");
  CHECK(glyphs_of(fonts.body).IsGlyphLoaded('A'));
  CHECK_FALSE(glyphs_of(fonts.body).IsGlyphLoaded('B'));
  CHECK_FALSE(glyphs_of(fonts.strong).IsGlyphLoaded('A'));
}

TEST_CASE("Panes that take turns with one context don't evict each other's glyphs", "[fonts]") {
  DrawContext context;
  context.set_pixel_ratio(1);
  const auto draw_panes = [&] {
    for (const float size : {80.f, 82.f, 84.f, 86.f, 88.f, 90.f}) {
      context.begin({100, 100});
      context.fonts().sized_face(Weight::regular, size, 1).width_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    }
  };
  draw_panes();
  const int texture = context.atlas().TexData->UniqueID;
  for (int frame = 0; frame < 20; ++frame) draw_panes();
  CHECK(context.atlas().TexData->UniqueID == texture);
}

TEST_CASE("Discs are white, also after the atlas has grown", "[fonts]") {
  ImFontAtlas atlas;
  const Fonts fonts = load_fonts(atlas, 1.5f);
  for (int round = 0; round < 2; ++round) {
    for (const Disc& disc : fonts.discs) {
      const ImFontAtlasRect place = fonts.place_of(disc);
      CHECK(texel_at(atlas, (place.uv0.x + place.uv1.x) / 2, (place.uv0.y + place.uv1.y) / 2) ==
            255);
      CHECK(texel_at(atlas, place.uv0.x, place.uv0.y) == 0);
      CHECK(place.w == 2 * (disc.radius + Disc::margin));
    }
    ImFontAtlasTextureGrow(&atlas);
  }
}

}  // namespace
}  // namespace microsims
