#include <catch2/catch_approx.hpp>
#include <catch2/catch_test_macros.hpp>

#include "stage/cast/cast.hpp"
#include "stage/draw/draw_context.hpp"
#include "stage/font/fonts.hpp"

using namespace microsims;
using namespace microsims::cast;
using Catch::Approx;

namespace {

// Draws boards in the real typeface, a frame at a time.
struct Easel {
  template <typename Draw>
  std::vector<Canvas::OccupiedArea> frame(ImVec2 size, Draw draw, float seconds = 0) {
    tweens.advance(seconds);
    context.set_pixel_ratio(1);
    context.begin(size);
    const Box area{0, 0, size.x, size.y};
    Canvas canvas{area,   light_theme(), context.fonts(), context.draw_list(),
                  tweens, pointer,       highlight,       is_still};
    {
      Board board{canvas, area, *model};
      draw(board);
    }
    return canvas.occupied_areas();
  }

  std::unique_ptr<Model> model = all_sims().front()->make_model(1);
  DrawContext context;
  Tweens tweens;
  Pointer pointer;
  MessageHighlight highlight;
  bool is_still = false;
};

}  // namespace

TEST_CASE("The shape of the canvas picks the board, which is centered in it", "[cast]") {
  Easel easel;
  easel.frame({690, 500}, [](Board& board) {
    CHECK(board.bounds().width == 1000);
    CHECK(board.scale() == 690.f / 1000);
  });
  easel.frame({390, 600}, [](Board& board) {
    CHECK(board.bounds().width == 390);
    CHECK(board.to_canvas(Point{0, 0}).y == 95);
  });
}

TEST_CASE("A sign grows with its words, wraps them, and stays on the board", "[cast]") {
  Easel{}.frame({1000, 560}, [](Board& board) {
    const Box brief = draw_label(board, {500, 100}, "Lost", Color::bad);
    const Box wordy = draw_label(board, {990, 100}, "Lost in the partition", Color::bad);
    const Box wrapped = draw_label(board, {500, 0}, "Lost in the partition", Color::bad, 120);
    CHECK((wordy.width > 2 * brief.width && wordy.right() <= 1000));
    CHECK((wrapped.width < wordy.width && wrapped.height > 1.5f * wordy.height && wrapped.y >= 0));
  });
}

TEST_CASE("An anchor puts a sign against a box, whatever its words", "[cast]") {
  Easel{}.frame({1000, 560}, [](Board& board) {
    const Box box{400, 200, 200, 100};
    for (const char* words : {"Lost", "Lost in the partition"}) {
      const Box over = draw_label(board, above(box, 1), words, Color::bad);
      CHECK((over.bottom() == Approx(180) && over.center().x == Approx(500)));
      const Box aside = draw_stamp(board, left_of(box, -0.5f, Flush::end), words);
      CHECK((aside.right() == Approx(410) && aside.bottom() == Approx(300)));
      const Box corner = board.text(inside(box, Side::below, 0, Flush::start), words);
      CHECK((corner.x == Approx(400) && corner.bottom() == Approx(300)));
    }
  });
}

TEST_CASE("The longest wording that fits is chosen, and the last if none does", "[cast]") {
  Easel{}.frame({1000, 560}, [](Board& board) {
    const float width = board.measure("Write quorum").x;
    CHECK(board.fitting({"Write quorum", "Write", ""}, width) == "Write quorum");
    CHECK(board.fitting({"Write quorum", "Write", ""}, width - 1) == "Write");
    CHECK(board.fitting({"Write quorum", "Write"}, 1) == "Write");
    CHECK(board.shrunk_to_fit("Write quorum", 1.3f * width, {Size::figure}).size == Size::subhead);
  });
}

TEST_CASE("A mirror swaps left and right, and only if it is flipped", "[cast]") {
  const Mirror flipped{wide_board, true}, plain{wide_board, false};
  CHECK((flipped(Point{100, 7}).x == 900 && plain(Point{100, 7}).x == 100));
  CHECK(flipped(Box{100, 0, 50, 10}).x == 850);
  CHECK((flipped(Side::left) == Side::right && flipped(Side::above) == Side::above));
  CHECK((flipped(Flush::start) == Flush::end && plain(Flush::start) == Flush::start));
}

TEST_CASE("A small server shows less", "[cast]") {
  const auto words_at = [](float radius) {
    std::string words;
    const auto draw = [&](Board& board) {
      draw_server(board, {{500, 280}, radius, "3", "Node 3", "$5", "v2"});
    };
    for (const auto& area : Easel{}.frame({1000, 560}, draw)) words += area.words;
    return words;
  };
  CHECK(words_at(60) == "Node 3$5v2");
  CHECK(words_at(34) == "3$5");
  CHECK(words_at(20) == "3");
}

TEST_CASE(
    "A stamp lands in under half a second, unless it is there from the start or motion is reduced",
    "[cast]") {
  const auto stamp = [](Board& board) { draw_stamp(board, {500, 280}, "Lost"); };
  Easel opened;
  opened.frame({1000, 560}, stamp);
  CHECK_FALSE(opened.tweens.moving());
  for (const bool is_still : {false, true}) {
    Easel easel;
    easel.is_still = is_still;
    easel.frame({1000, 560}, [](Board&) {});
    easel.frame({1000, 560}, stamp);
    CHECK(easel.tweens.moving() != is_still);
    easel.frame({1000, 560}, stamp, 0.49f);
    CHECK_FALSE(easel.tweens.moving());
  }
}

TEST_CASE("Resizing a board doesn't fill up the font atlas", "[cast]") {
  Easel easel;
  for (int width = 600; width < 4000; width += 20) {
    const auto side = static_cast<float>(width);
    easel.frame({side, side}, [](Board& board) { board.text({500, 280}, "Size", {Size::figure}); });
    REQUIRE(easel.context.fonts().glyph_cache->face_count() < 50);
  }
}
