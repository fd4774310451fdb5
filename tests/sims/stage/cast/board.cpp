#include <catch2/catch_approx.hpp>
#include <catch2/catch_test_macros.hpp>

#include "stage/cast/cast.hpp"
#include "stage/draw/draw_context.hpp"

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

TEST_CASE("A mirrored placement gives the mirror image", "[cast]") {
  constexpr cast::Placement corner{
      .side = Side::left, .gap = 1, .flush = Flush::end, .is_inside = true};
  const Box box{400, 200, 200, 100};
  const auto placed = [&](cast::Placement placement) {
    return placement(box).box_for({40, 10}, 20);
  };
  CHECK((placed(corner).x == 420 && placed(corner).bottom() == 300));
  const Mirror mirror{box, true};
  for (const auto placement : {corner, cast::Placement{.flush = Flush::start}}) {
    CHECK(placed(mirror(placement)).x == Approx(mirror(placed(placement)).x));
    CHECK(placed(mirror(placement)).y == Approx(placed(placement).y));
  }
}

TEST_CASE("Papers, logs, gauges, badges and envelopes can be anchored", "[cast]") {
  Easel{}.frame({1000, 560}, [](Board& board) {
    const Anchor at = above({400, 300, 200, 100}, 1, Flush::start);
    for (const Box& box :
         {draw_paper(board, {.title = "Receipt", .at = at}),
          draw_log(board, {.width = 120, .entries = {{"Lost in the partition"}, {"x"}}, .at = at}),
          draw_padlock(board, at, 20, Color::good, false, "Token 33"),
          draw_timer(board, at, 20, 1, Color::bad),
          draw_meter(board, at, 100, 0.5f, Color::good, "", ""),
          draw_badge(board, Icon::check, at, 10, Color::good),
          draw_dropped_envelope(board, at, "Vote")}) {
      CHECK((box.x == Approx(400) && box.bottom() == Approx(280)));
    }
    CHECK(draw_badge(board, Icon::check, {0, 0}, 10, Color::good).x == -10);
  });
}

TEST_CASE("Stamps, bubbles and labels count once each, and tags don't count", "[cast]") {
  const auto draw = [](Board& board) {
    draw_stamp(board, {500, 100}, "Lost");
    draw_bubble(board, {500, 200}, "Why?", {400, 200});
    draw_label(board, {500, 300}, "Lost in the partition", Color::bad, 120);
    draw_tag(board, {500, 400}, "$5", Color::idle);
  };
  std::vector<Canvas::Sign> signs;
  for (const auto& area : Easel{}.frame({1000, 560}, draw)) {
    if (area.sign != Canvas::Sign::none) signs.push_back(area.sign);
  }
  CHECK(signs == std::vector{Canvas::Sign::stamp, Canvas::Sign::bubble, Canvas::Sign::label});
}

TEST_CASE("The past is what began before the latest command", "[cast]") {
  Easel easel;
  easel.model->wait(100ms);
  const Milliseconds now = easel.model->now();
  easel.frame({1000, 560}, [&](Board& board) {
    CHECK_FALSE(board.is_past(now - 1ms));
    easel.model->record_command("move", {}, "A move");
    CHECK((board.is_past(now - 1ms) && !board.is_past(now)));
  });
}

TEST_CASE("A current wire covers a faint one, which covers an idle one", "[cast]") {
  Easel{}.frame({1000, 560}, [](Board& board) {
    const Route route{{100, 100}, {300, 100}};
    const Wire wires[] = {
        {route, Color::read}, {.route = route, .color = Color::read, .is_past = true}, {route}};
    draw_wires(board, wires);
    std::vector<ImU32> layers;
    for (const ImDrawVert& vertex : board.canvas().draw_list().VtxBuffer) {
      const ImU32 color = vertex.col | IM_COL32_A_MASK;
      if (layers.empty() || layers.back() != color) layers.push_back(color);
    }
    REQUIRE(layers.size() == 3);
    CHECK((layers[0] == board.theme().rail && layers[2] == board.hue(Color::read).fill));
  });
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
  for (int width = 600; width < 4000; width += 10) {
    const auto side = static_cast<float>(width);
    easel.frame({side, side}, [](Board& board) {
      board.text({500, 280}, "ABCDEFGHIJKLMNOPQRSTUVWXYZ", {Size::figure});
    });
    REQUIRE(easel.context.atlas().Builder->BakedPool.Size < 50);  // one for each font size
  }
}
