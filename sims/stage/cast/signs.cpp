#include "stage/cast/signs.hpp"

namespace microsims::cast {
namespace {

// Indexed by Icon, and drawn for a radius of 11.
constexpr const char* icon_paths[] = {"",
                                      "M-5 0L-1.5 4L5 -4",
                                      "M-4 -4L4 4M4 -4L-4 4",
                                      "M0 -5.5L0 1M0 5.3L0 5.5",
                                      "M-4 -5.5L4 -5.5L-4 5.5L4 5.5Z",
                                      "M0 -6L0 6M-5.2 -3L5.2 3M-5.2 3L5.2 -3",
                                      "M0 -5L0 1L4 3"};

// `padding` is in ems, for both sides together.
Box box_for(const Board& board, const Anchor& at, Point content, Point padding) {
  return board.box_at(at, content + padding * board.em());
}

Box draw_flat_sign(Board& board, const Anchor& at, std::string_view words, Color color, float width,
                   Canvas::Sign sign) {
  const Type type{.color = board.hue(color).ink, .width = width};
  const Box box = board.box_at(at, label_size(board, words, width));
  const Pen::Scope piece = board.piece(box, color, sign);
  board.box(box, 4, {board.hue(color).fill});
  board.text(box.center(), words, type);
  return box;
}

}  // namespace

void draw_ground(Board& board, const Box& box, float radius) {
  board.box(moved(box, {0, 0.42f * board.em()}), radius, {board.theme().board_edge});
  board.box(box, radius, {board.theme().board});
}

void draw_icon(Board& board, Icon icon, Point at, float radius, ImU32 color) {
  const Pen::Scope placed = board.place(at, radius / 11);
  board.path(icon_paths[static_cast<std::size_t>(icon)],
             {0, color, icon == Icon::wait ? 1.7f : 2.3f});
}

Box draw_badge(Board& board, Icon icon, const Anchor& where, float radius, Color color) {
  const Point at = board.center_at(where, {2 * radius, 2 * radius});
  const Pen::Scope noun = board.as_noun(color);
  board.disc(at, radius, {board.hue(color).fill, board.theme().region, 2.5f});
  draw_icon(board, icon, at, radius, board.hue(color).ink);
  return box_around(at, radius);
}

Box draw_text(Board& board, const Anchor& at, std::string_view words, Color color, Type type) {
  if (color != Color::idle) type.color = board.hue(color).text;
  const Pen::Scope noun = board.as_noun(color);
  return board.text(at, words, type);
}

void strike_through(Board& board, const Box& words, ImU32 color) {
  const Point overhang{3, -1};
  board.line({Point{words.left_middle()} - overhang, Point{words.right_middle()} + overhang}, color,
             2);
}

Box draw_note(Board& board, const Anchor& at, std::string_view words, Align align, float width) {
  return board.text(at, words, {Size::label, board.theme().text_soft, align, width, false});
}

bool draw_if_free(Board& board, const Anchor& at, std::string_view words, const Type& type) {
  const Point size = board.measure(words, type);
  const Point to_aligned_edge{size.x * (static_cast<float>(type.align) - 1) / 2, 0};
  const Box box =
      board.box_at(at.is_point() ? at + to_aligned_edge * -1 : at, {size.x + 4, 0.86f * size.y});
  if (!board.canvas().is_free(board.to_canvas(box))) return false;
  board.box(box, 3, {board.theme().region});
  board.text(Point{box.center()} + to_aligned_edge, words, type);
  return true;
}

Box draw_label(Board& board, const Anchor& at, std::string_view words, Color color, float width) {
  return draw_flat_sign(board, at, words, color, width, Canvas::Sign::label);
}

Box draw_tag(Board& board, const Anchor& at, std::string_view words, Color color, float width) {
  return draw_flat_sign(board, at, words, color, width, Canvas::Sign::none);
}

Point label_size(const Board& board, std::string_view words, float width) {
  return board.measure(words, {.width = width}) + Point{0.9f, 0.34f} * board.em();
}

Box draw_stamp(Board& board, const Anchor& at, std::string_view words, Color color, Size size,
               float width) {
  const Hue& hue = board.hue(color);
  const Type type{.size = size, .color = hue.ink, .width = width};
  const float em = board.em(size), rim = 0.18f * em, tilt = 0.1f * em;
  const Box outer = box_for(board, at, board.measure(words, type) + Point{2.6f, 1.1f} * em, {});
  const Box box = outer.inset_by(rim + tilt);
  const Pen::Scope piece = board.piece(outer, color, Canvas::Sign::stamp);
  const float lift = 1 - board.entrance(phrase({"stamp ", words}));
  {
    const Pen::Scope landing = board.place(box.center(), 1 + 0.5f * lift);
    const auto slab = [&](float margin) {
      const float x = box.width / 2 + margin, y = box.height / 2 + margin;
      return Route{{tilt - x, tilt - y}, {x, -y - tilt}, {x - tilt, y - tilt}, {-x, y + tilt}};
    };
    board.polygon(slab(rim), {board.theme().region, hue.fill});
    board.polygon(slab(0), {hue.fill});
  }
  draw_icon(board, color == Color::good ? Icon::check : Icon::cross,
            {box.x + 0.8f * em, box.center().y}, 0.62f * em, hue.ink);
  board.text(Point{box.center()} + Point{0.5f * em, 0}, words, type);
  return outer;
}

Box draw_client(Board& board, const Anchor& at, std::string_view name) {
  const Box box = box_for(board, at, board.measure(name), {1.6f, 0.8f});
  const Pen::Scope piece = board.piece(box, Color::idle);
  board.box(box, 6, {board.theme().cloth});
  board.text(box.center(), name, {.color = white});
  return box;
}

Box draw_bubble(Board& board, const Anchor& at, std::string_view words, Point speaker,
                float width) {
  const Type type{.color = board.theme().region, .width = width};
  const Box box = box_for(board, at, board.measure(words, type), {1.4f, 0.9f});
  const Box inner = box.inset_by(0.8f * board.em());
  const Point base{std::clamp(speaker.x, inner.x, inner.right()),
                   std::clamp(speaker.y, inner.y, inner.bottom())};
  const Point half = (speaker - base).unit().normal() * (0.55f * board.em());
  const Pen::Scope piece = board.piece(box, Color::idle, Canvas::Sign::bubble);
  const Pen::Scope fading = board.fade(1 - board.entrance(phrase({"bubble ", words})));
  board.polygon({base + half, speaker, base - half}, {board.theme().text});
  board.box(box, 0.6f * board.em(), {board.theme().text});
  board.text(box.center(), words, type);
  return box;
}

}  // namespace microsims::cast
