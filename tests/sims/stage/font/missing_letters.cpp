#include "stage/font/missing_letters.hpp"

#include <catch2/catch_approx.hpp>
#include <catch2/catch_test_macros.hpp>

#include "../../translation.hpp"
#include "stage/raster/rasterizer.hpp"

namespace microsims {
namespace {

// A sheet with the real typeface.
class Proof {
 public:
  template <typename Draw>
  Bitmap draw(float pixel_ratio, Draw draw) {
    const RenderOptions options{.size = {300, 60}};
    context.set_pixel_ratio(pixel_ratio);
    context.begin(options.size);
    Tweens tweens;
    Pointer pointer;
    MessageHighlight message_highlight;
    Canvas canvas{{0, 0, 300, 60}, light_theme(), context.fonts(),   context.draw_list(),
                  tweens,          pointer,       message_highlight, false};
    draw(canvas);
    rasterizer_.draw(context, options);
    return rasterizer_.picture();
  }

  DrawContext context;

 private:
  Rasterizer rasterizer_;
};

// Each character is a square with a pattern of its own.
struct PatternedLetters {
  PatternedLetters() {
    fallback_glyph_source = [](unsigned character, float em, bool, std::uint8_t* cell, int width,
                               int height) {
      const int side = static_cast<int>(em);
      for (int y = 0; y < side; ++y) {
        for (int x = 0; x < side * width / height; ++x) {
          const bool set = character >> (y * 4 / side * 4 + x * height / width * 4 / side) & 1;
          cell[(height / 4 * 3 - y) * width + width / 4 + x] = set ? 255 : 40;
        }
      }
      return em + 1;
    };
  }
  ~PatternedLetters() { fallback_glyph_source = nullptr; }
};

std::string chinese_letter(int number) {
  char bytes[5];
  ImTextCharToUtf8(bytes, 0x4e00 + 31 * static_cast<unsigned>(number));
  return bytes;
}

constexpr TextSize all_text_sizes[] = {TextSize::small, TextSize::medium_strong, TextSize::body,
                                       TextSize::strong};

TEST_CASE("Without a source a missing letter is a box, one em wide", "[letters]") {
  Proof proof;
  const Bitmap empty = proof.draw(2, [](Canvas&) {});
  const Bitmap box = proof.draw(2, [](Canvas& canvas) {
    CHECK(canvas.text_width("节Ж") == Catch::Approx(32).epsilon(0.03));
    canvas.text({10, 30}, "节");
  });
  CHECK(box.pixels != empty.pixels);
  CHECK(box.pixels != proof.draw(2, [](Canvas& canvas) { canvas.text({10, 30}, "?"); }).pixels);
}

TEST_CASE("Hundreds of added letters spoil none of the others, at any pixel ratio", "[letters]") {
  const PatternedLetters source;
  Proof used;
  for (const float ratio : {3.f, 1.f, 3.f}) {
    for (const int shown : {0, 299, 599}) {
      const auto sample = [&](Canvas& canvas, bool with_others) {
        canvas.disc({280, 30}, 12, canvas.theme().text);
        canvas.text({5, 30}, "Node ä" + chinese_letter(1));
        // The atlas grows in the middle of a frame.
        for (int i = 0; with_others && i < 600; ++i) {
          for (const TextSize size : all_text_sizes) canvas.text_width(chinese_letter(i), size);
        }
        for (const TextSize size : all_text_sizes) {
          canvas.text({120 + 35 * static_cast<float>(size), 30}, chinese_letter(shown), {size});
        }
      };
      const Bitmap crowded = used.draw(ratio, [&](Canvas& canvas) { sample(canvas, true); });
      const Bitmap alone = Proof{}.draw(ratio, [&](Canvas& canvas) { sample(canvas, false); });
      CHECK(crowded.pixels == alone.pixels);
      CHECK(used.context.atlas().Builder->RectsPackedCount >= 2400);
    }
  }
}

TEST_CASE("Lines end between Chinese letters, but not before punctuation or within a number",
          "[letters]") {
  using Lines = std::vector<std::string_view>;
  Proof{}.draw(1, [](Canvas& canvas) {
    CHECK(canvas.wrap_lines("主节点已经收到了", 50) == Lines{"主节点", "已经收", "到了"});
    CHECK(canvas.wrap_lines("主节点，已（经）", 50) == Lines{"主节", "点，已", "（经）"});
    CHECK(canvas.wrap_lines("节点 12 用Raft选举", 1) ==
          Lines{"节", "点 12", "用", "Raft", "选", "举"});
    CHECK(canvas.wrap_lines("有120个键", 1) == Lines{"有120个", "键"});
  });
}

TEST_CASE("In a translation a number is drawn in its way, and a long word stays in its paragraph",
          "[letters]") {
  const play::Translation german{{"@decimal", ","}};
  Proof{}.draw(1, [](Canvas& canvas) {
    canvas.text({10, 10}, "1.5");
    CHECK(canvas.occupied_areas().back().words == "1,5");
    canvas.paragraph({10, 20}, 100, "Replikationsverzögerung");
    CHECK(canvas.occupied_areas().back().box.width == 100);
  });
}

}  // namespace
}  // namespace microsims
