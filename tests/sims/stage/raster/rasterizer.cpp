#include "stage/raster/rasterizer.hpp"

#include <catch2/catch_test_macros.hpp>

#include "random/generator.hpp"

namespace microsims {
namespace {

constexpr ImU32 white = IM_COL32(255, 255, 255, 255), black = IM_COL32(0, 0, 0, 255);
constexpr ImU32 red = IM_COL32(200, 0, 0, 255);

// A white sheet whose pixels can be read.
class Sheet {
 public:
  explicit Sheet(float pixel_ratio = 1, ImVec2 size = {100, 80}) : options_{size} {
    context.set_pixel_ratio(pixel_ratio);
  }

  template <typename Draw>
  const std::vector<PixelBox>& draw(Draw draw) {
    context.begin(options_.size);
    draw(context.draw_list());
    return rasterizer.draw(context, options_);
  }

  std::uint32_t at(int x, int y) { return rasterizer.picture().row(y)[x]; }
  int count(std::uint32_t color) {
    const auto& pixels = rasterizer.picture().pixels;
    return static_cast<int>(std::count(pixels.begin(), pixels.end(), color));
  }

  DrawContext context;
  Rasterizer rasterizer;

 private:
  RenderOptions options_;
};

constexpr std::uint32_t grey(unsigned value) {
  return IM_COL32(value, value, value, 255);
}

TEST_CASE("A box fills the pixels whose centers it holds", "[rasterizer]") {
  Sheet sheet;
  sheet.draw([](ImDrawList& draw_list) {
    draw_list.PrimReserve(6, 4);
    draw_list.PrimRect({10.5f, 20}, {14.5f, 22.4f}, red);
  });
  CHECK(sheet.count(red) == 4 * 2);
  CHECK(sheet.at(10, 20) == red);
  CHECK(sheet.at(13, 21) == red);
  CHECK(sheet.count(white) == 100 * 80 - 8);
}

TEST_CASE("A box of half the opacity lets half of what is below it through", "[rasterizer]") {
  Sheet sheet;
  sheet.draw([](ImDrawList& draw_list) {
    draw_list.PrimReserve(6, 4);
    draw_list.PrimRect({0, 0}, {10, 10}, IM_COL32(0, 100, 200, 51));
  });
  CHECK(sheet.at(5, 5) == IM_COL32(204, 224, 244, 255));  // four fifths of 255, and the rest
}

TEST_CASE("Nothing is drawn outside of the clip rectangle or of the picture", "[rasterizer]") {
  Sheet sheet;
  sheet.draw([](ImDrawList& draw_list) {
    draw_list.PushClipRect({10, 10}, {20, 15}, true);
    draw_list.PrimReserve(6, 4);
    draw_list.PrimRect({-1e5f, -1e5f}, {1e5f, 1e5f}, red);
    draw_list.AddTriangleFilled({-500, -500}, {3000, 20}, {-500, 900}, red);
    draw_list.PopClipRect();
  });
  CHECK(sheet.count(red) == 10 * 5);
  CHECK(sheet.at(10, 10) == red);
  CHECK(sheet.at(19, 14) == red);
}

TEST_CASE("An edge through the middle of a pixel covers half of it", "[rasterizer]") {
  Sheet sheet;
  sheet.draw([](ImDrawList& draw_list) {
    const ImVec2 corners[] = {{10.5f, 10}, {20, 10}, {20, 30}, {10.5f, 30}};
    draw_list.AddConvexPolyFilled(corners, 4, black);
  });
  CHECK(sheet.at(9, 20) == white);
  CHECK(sheet.at(10, 20) == grey(127));
  CHECK(sheet.at(11, 20) == black);
  CHECK(sheet.at(19, 20) == black);
  CHECK(sheet.at(20, 20) == white);
}

TEST_CASE("Triangles that share a side leave no pixel out and draw none twice", "[rasterizer]") {
  Sheet sheet;
  distributed::Generator random{7};
  const auto place = [&](float from, float to) {
    return from + (to - from) * static_cast<float>(random() % 1000) / 1000;
  };
  for (int round = 0; round < 200; ++round) {
    const ImVec2 middle{place(20, 80), place(20, 60)};
    const ImVec2 corners[] = {{5, 5}, {95, 5}, {95, 75}, {5, 75}};
    sheet.draw([&](ImDrawList& draw_list) {
      const ImVec2 uv = draw_list._Data->TexUvWhitePixel;
      for (int i = 0; i < 4; ++i) {
        draw_list.PrimReserve(3, 3);
        for (const ImVec2& corner : {middle, corners[i], corners[(i + 1) % 4]}) {
          draw_list.PrimVtx(corner, uv, IM_COL32(0, 0, 0, 51));
        }
      }
    });
    REQUIRE(sheet.count(grey(204)) == 90 * 70);
    REQUIRE(sheet.count(white) == 100 * 80 - 90 * 70);
  }
}

TEST_CASE("A letter that begins between two pixels of the screen is as its picture",
          "[rasterizer]") {
  Sheet sheet{2};
  const Face& face = sheet.context.fonts().body;
  sheet.draw([&](ImDrawList& draw_list) {
    face.draw(draw_list, {10, 20}, face.line_height(), black, "H");
  });
  const ImFontGlyph& glyph = *face.font->GetFontBaked(face.device_height)->FindGlyph('H');
  const ImTextureData& atlas = *sheet.context.atlas().TexData;
  const int left = 20 + static_cast<int>(glyph.X0), top = 40 + static_cast<int>(glyph.Y0);
  const int wide = static_cast<int>(glyph.X1 - glyph.X0),
            high = static_cast<int>(glyph.Y1 - glyph.Y0);
  const auto u = static_cast<int>(glyph.U0 * static_cast<float>(atlas.Width) + 0.5f);
  const auto v = static_cast<int>(glyph.V0 * static_cast<float>(atlas.Height) + 0.5f);
  int draw_list = 0;
  for (int y = 0; y < high; ++y) {
    for (int x = 0; x < wide; ++x) {
      const unsigned cover = atlas.Pixels[(v + y) * atlas.Width + u + x];
      draw_list += cover == 255;
      REQUIRE(sheet.at(left + x, top + y) == grey(255 - cover));
    }
  }
  CHECK(draw_list > 50);
}

TEST_CASE("Only what has changed is drawn again", "[rasterizer]") {
  constexpr int tile = Rasterizer::tile;
  Sheet sheet{1, {5 * tile, 4 * tile}};
  const auto with_box_at = [&](float x, float y) {
    return sheet.draw([&](ImDrawList& draw_list) {
      draw_list.PrimReserve(6, 4);
      draw_list.PrimRect({x, y}, {x + 4, y + 4}, red);
    });
  };
  CHECK(with_box_at(tile + 1, 1) == std::vector<PixelBox>{{0, 0, 5 * tile, 4 * tile}});
  CHECK(with_box_at(tile + 1, 1).empty());
  CHECK(with_box_at(tile + 2, 1) == std::vector<PixelBox>{{tile, 0, 2 * tile, tile}});
  // Two tiles below each other, then two apart.
  CHECK(with_box_at(tile + 2, tile + 1) == std::vector<PixelBox>{{tile, 0, 2 * tile, 2 * tile}});
  CHECK(with_box_at(4 * tile, tile + 1) ==
        std::vector<PixelBox>{{tile, tile, 2 * tile, 2 * tile},
                              {4 * tile, tile, 5 * tile, 2 * tile}});
}

TEST_CASE("Moving the end of a long line redraws only that end", "[rasterizer]") {
  Sheet kept{1, {400, 80}}, fresh{1, {400, 80}};
  const auto line_ending_at = [](float y) {
    return [y](ImDrawList& draw_list) {
      for (int x = 5; x < 390; x += 5) draw_list.PathLineTo({static_cast<float>(x), 40});
      draw_list.PathLineTo({390, y});
      draw_list.PathStroke(red, 0, 3);
    };
  };
  kept.draw(line_ending_at(38));
  const std::vector<PixelBox> changed = kept.draw(line_ending_at(43));
  REQUIRE_FALSE(changed.empty());
  for (const PixelBox& box : changed) CHECK(box.left >= 320);
  fresh.draw(line_ending_at(43));
  CHECK(kept.rasterizer.picture().pixels == fresh.rasterizer.picture().pixels);
}

TEST_CASE("Adding or removing a shape leaves those after it alone", "[rasterizer]") {
  constexpr int tile = Rasterizer::tile;
  Sheet sheet;
  const auto with_circles = [&](int count) {
    return sheet.draw([&](ImDrawList& draw_list) {
      for (int i = 0; i < count; ++i) draw_list.AddCircleFilled({8, 8}, 5, black);
      draw_list.AddCircleFilled({60, 40}, 30, red);
    });
  };
  with_circles(0);
  for (const int count : {1, 3, 0})
    CHECK(with_circles(count) == std::vector<PixelBox>{{0, 0, tile, tile}});
}

TEST_CASE("A picture stays right while its shapes come, go, repeat and swap places",
          "[rasterizer]") {
  const auto draw_shape = [](ImDrawList& draw_list, unsigned number) {
    const ImVec2 at{static_cast<float>(number * 37 % 120) - 10.3f,
                    static_cast<float>(number * 23 % 80)};
    const ImU32 color = IM_COL32(20 * number, 90, 255 - 20 * number, number % 2 ? 255 : 120);
    if (number % 3 == 0) draw_list.AddCircleFilled(at, 28, color);
    if (number % 3 == 1) draw_list.AddRectFilled(at, {at.x + 40, at.y + 30}, color);
    if (number % 3 == 2) draw_list.AddLine(at, {50, 40}, color, 4.5f);
  };
  distributed::Generator random{5};
  Sheet kept;
  std::vector<unsigned> shapes{0, 1, 2, 3, 4, 5};
  for (int round = 0; round < 300; ++round) {
    const auto anywhere = [&] {
      return shapes.begin() + static_cast<int>(random() % shapes.size());
    };
    const auto place = anywhere();
    if (round % 3 == 0) shapes.insert(place, static_cast<unsigned>(random() % 12));
    if (round % 3 == 1) std::iter_swap(place, anywhere());
    if (round % 3 == 2) shapes.erase(place);
    kept.draw([&](ImDrawList& draw_list) {
      for (const unsigned shape : shapes) draw_shape(draw_list, shape);
    });
    Rasterizer fresh;
    fresh.draw(kept.context, {.size = {100, 80}});
    REQUIRE(kept.rasterizer.picture().pixels == fresh.picture().pixels);
  }
}

TEST_CASE("A picture brought up to date is the picture drawn anew", "[rasterizer]") {
  Sheet kept{1.5f};
  distributed::Generator random{11};
  const auto number = [&](unsigned below) { return static_cast<float>(random() % below); };
  for (int round = 0; round < 50; ++round) {
    struct Shape {
      ImVec2 at;
      float radius;
      ImU32 color;
    };
    std::vector<Shape> shapes;
    for (int i = 0; i < 6; ++i) {
      const auto opacity = static_cast<ImU32>(number(256));
      shapes.push_back({{number(100), number(80)}, 1 + number(20), IM_COL32(20, 90, 160, opacity)});
    }
    Sheet fresh{1.5f};
    for (Sheet* sheet : {&kept, &fresh}) {
      const Face& face = sheet->context.fonts().body;
      sheet->draw([&](ImDrawList& draw_list) {
        for (const auto& [at, radius, color] : shapes) {
          draw_list.AddCircleFilled(at, radius, color);
          draw_list.AddLine(at, {at.y, at.x}, color, 3);
          face.draw(draw_list, at, face.device_height, color, "Node");
        }
      });
    }
    REQUIRE(kept.rasterizer.picture().pixels == fresh.rasterizer.picture().pixels);
  }
}

}  // namespace
}  // namespace microsims
