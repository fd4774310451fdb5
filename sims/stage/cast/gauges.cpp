#include "stage/cast/gauges.hpp"

#include "stage/cast/signs.hpp"

namespace microsims::cast {

Box draw_padlock(Board& board, const Anchor& where, float width, Color color, bool is_open,
                 std::string_view label) {
  const Hue &hue = board.hue(color), &steel = board.hue(Color::idle);
  width = std::max(width, board.measure(label).x + 0.6f * board.em());
  const Point at = board.center_at(where, {width, 0.8f * width});
  const Box body = Box::around(at, width, 0.8f * width);
  const Pen::Scope piece = board.piece(body, color);
  {
    const Pen::Scope placed = board.place(at, width / 60);
    const char* shackle = is_open ? "M-17 -20L-17 -46C-17 -68 17 -68 17 -46L17 -40"
                                  : "M-17 -20L-17 -34C-17 -56 17 -56 17 -34L17 -20";
    board.path(shackle, {0, steel.edge, 9});
    board.path(shackle, {0, steel.fill, 3});
    board.box({-30, -19, 60, 48}, 9, {hue.edge});
    board.box({-30, -24, 60, 48}, 9, {hue.fill});
    if (label.empty()) {
      board.disc({0, -4}, 6, {hue.ink});
      board.path("M-2 0L2 0L4 13L-4 13Z", {hue.ink});
    }
  }
  board.text(at, label, {.color = hue.ink});
  return body;
}

Box draw_timer(Board& board, const Anchor& where, float radius, float spent, Color color) {
  const Theme& theme = board.theme();
  const Point at = board.center_at(where, {2 * radius, 2 * radius});
  const Box box = box_around(at, radius);
  const Pen::Scope piece = board.piece(box, color);
  const Pen::Scope placed = board.place(at, radius / 20);
  board.box({-5, -27, 10, 4.5f}, 2, {theme.text});
  board.disc({}, 20, {theme.region, theme.text, 2.5f});
  board.polygon(pie_slice({}, 15, spent), {board.hue(color).fill});
  board.line({{}, {0, -14}}, spent > 0.9f ? board.hue(color).ink : theme.text, 2.5f);
  return box;
}

Box draw_meter(Board& board, const Anchor& where, float width, float share, Color color,
               std::string_view label, std::string_view reading) {
  const float em = board.em();
  const Point at = board.center_at(where, {width, 0.6f * em});
  const Box bar = Box::around(at, width, 0.6f * em);
  const Pen::Scope noun = board.as_noun(color);
  draw_note(board, {bar.x, at.y - 1.1f * em}, label, Align::left);
  board.text({bar.right(), at.y - 1.25f * em}, reading,
             {Size::heading, board.hue(color).text, Align::right});
  board.box(bar, em, {board.theme().rail});
  board.box({bar.x, bar.y, width * std::clamp(share, 0.f, 1.f), bar.height}, em,
            {board.hue(color).fill});
  return bar;
}

}  // namespace microsims::cast
