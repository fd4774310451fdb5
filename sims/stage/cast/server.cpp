#include "stage/cast/server.hpp"

#include <cmath>

#include "stage/cast/signs.hpp"

namespace microsims::cast {
namespace {

// The artwork below is drawn around the origin, for this radius.
constexpr float token_radius = 50, token_depth = 12;

void draw_token(Board& board, const Hue& hue) {
  const DrawList::Shape shape = board.begin_shape(ShapeKey{"token"}.add(hue));
  if (shape.is_copied()) return;
  board.disc({4, 15}, token_radius, {rgb(0x16202e, 0x24)});
  board.disc({0, token_depth}, token_radius, {hue.edge});
  board.box({-token_radius, 0, 2 * token_radius, token_depth}, 0, {hue.edge});
  board.line(arc({0, 6}, token_radius, 1.55f, 2.1f), mixed(hue.edge, ink, 0.4f), 3.2f);
  for (const float angle : {1.02f, 1.18f, 1.34f})
    board.disc(polar({0, 6}, token_radius, angle), 2.2f, {white});
  board.disc({}, token_radius - 1.5f, {hue.fill, mixed(hue.fill, white, 0.35f), 3});
}

// `split` goes from 0 to 1 as the halves come apart.
void draw_broken_token(Board& board, float split) {
  const Hue& hue = board.hue(Color::down);
  for (const float side : {-1.f, 1.f}) {
    Route half = arc({}, token_radius, -full_turn / 4, (side > 0 ? 0.25f : -0.75f) * full_turn);
    for (const Point crack : {Point{6.5f, 27}, Point{-6, 10}, Point{6, -10}, Point{-7, -27}})
      half.add(crack);
    for (const float drop : {token_depth, token_depth / 2, 0.f}) {
      const Pen::Scope placed = board.place(Point{4, 2.5f} * (side * split) + Point{0, drop});
      board.polygon(half, {drop > 0 ? hue.edge : hue.fill});
    }
  }
}

void draw_ice(Board& board) {
  Route outline;
  for (const Point corner : ring(6, {0, 6}, 68)) outline.add(corner);
  board.polygon(outline, {rgb(0x8fd3f0, 0x77), rgb(0x58b0d8), 3});
  board.line({{-44, -26}, {-20, -40}}, white, 3.5f);
}

void draw_rays(Board& board) {
  for (const Point start : ring(14, {0, 7}, 63))
    board.line({start, between({0, 7}, start, 1.1f)}, board.hue(Color::bad).text, 4);
}

// `seated` goes from 0 to 1 as the crown drops into place.
void draw_crown_on(Board& board, float seated) {
  const Hue& gold = board.hue(Color::lead);
  const Pen::Scope fading = board.fade(1 - seated);
  const Pen::Scope placed = board.place({0, -45 - 24 * (1 - seated)}, 0.79f);
  board.path("M-23 0L-30 -29L-13 -16L0 -37L13 -16L30 -29L23 0Q0 -7 -23 0Z",
             {gold.fill, gold.edge, 2.5f});
  board.path("M0 -37L13 -16L30 -29L23 0Q12 -3.5 0 -3.5Z", {faded(gold.edge, 0.3f)});
  for (const Point jewel : {Point{-30, -30}, Point{0, -38}, Point{30, -30}})
    board.disc(jewel, 4, {gold.fill, gold.edge});
}

void write_on_token(Board& board, const Server& server, ImU32 color) {
  const float radius = server.radius, em = board.em();
  const auto fits = [&](std::string_view words, Size size, float y) {
    const float reach = y + 0.36f * board.em(size), half = board.measure(words, {size}).x / 2;
    return half * half + reach * reach <= 0.92f * radius * radius;
  };
  const auto largest = [&](std::string_view words, float most, float y) {
    Size size = Size::figure;
    while (size != Size::label && (board.em(size) > most || !fits(words, size, y)))
      size = static_cast<Size>(static_cast<int>(size) - 1);
    return size;
  };
  if (server.value.empty() || radius < 1.5f * em) {
    board.text(server.at, server.number, {largest(server.number, 0.9f * radius, 0), color});
    return;
  }
  const bool has_detail = !server.detail.empty() && radius >= 2.4f * em;
  const float value_y = has_detail ? 0 : 0.3f * radius - 0.12f * em;
  const Size size = largest(server.value, (has_detail ? 0.6f : 0.74f) * radius, value_y);
  const float pitch = 0.47f * (board.em(size) + em) + 0.1f * em;
  // Digits differ in width, so measure with zeros, and a row of servers shortens its names together.
  std::string widest = server.name;
  for (char& letter : widest) letter = letter >= '1' && letter <= '9' ? '0' : letter;
  const bool has_name = !widest.empty() && fits(widest, Size::label, pitch - value_y);
  board.text(server.at + Point{0, value_y - pitch}, has_name ? server.name : server.number,
             {.color = color});
  board.text(server.at + Point{0, value_y}, server.value, {size, color});
  if (has_detail && fits(server.detail, Size::label, pitch))
    board.text(server.at + Point{0, pitch}, server.detail, {.color = color, .is_bold = false});
}

}  // namespace

Box draw_server(Board& board, const Server& server) {
  // Indexed by Health.
  constexpr Icon badges[] = {Icon::none, Icon::clock, Icon::wait,
                             Icon::snow, Icon::alert, Icon::cross};
  const Health health = server.health;
  const bool is_down = health == Health::down;
  const bool is_alarming = is_down || health == Health::overloaded;
  const float radius = server.radius, scale = radius / token_radius;
  const Box face = Box::around(server.at, 2 * radius, 2 * radius);
  const Box bounds{face.x, face.y, face.width, face.height + token_depth * scale};
  const std::string key = server.group + server.number;
  const float split = board.phase("split " + key, is_down);
  const float crown = board.phase("crown " + key, server.has_crown && !is_down);
  const float glow = board.phase("glow " + key, server.glows && !is_down);
  {
    const Color color = is_down ? Color::down : server.color;
    const Hue& hue = server.hue && !is_down ? *server.hue : board.hue(color);
    const Pen::Scope piece = board.piece(face, color);
    {
      const Pen::Scope placed = board.place(server.at, scale);
      if (glow > 0)
        board.disc({0, 6}, 52 + 11 * glow, {mixed(board.theme().region, hue.fill, 0.28f)});
      if (health == Health::overloaded) draw_rays(board);
      is_down ? draw_broken_token(board, split) : draw_token(board, hue);
      if (health == Health::blocked)
        board.disc({}, 47.5f, {rgb(0xfff4f1), board.hue(Color::bad).fill, 5});
      if (health == Health::frozen) draw_ice(board);
      if (crown > 0) draw_crown_on(board, crown);
    }
    if (is_down) {
      // The crack runs through the middle, so the number gets a disc of its own.
      board.disc(server.at, std::max(0.42f * radius, 0.7f * board.em()), {hue.edge});
      board.text(server.at, server.number, {.color = hue.ink});
    } else {
      write_on_token(board, server, health == Health::blocked ? ink : hue.ink);
    }
  }
  if (health != Health::up) {
    draw_badge(board, badges[static_cast<std::size_t>(health)],
               server.at + Point{0.84f, -0.84f} * radius, std::max(9.f, 0.27f * radius),
               is_alarming ? Color::bad : Color::down);
  }
  // A chip's string starts above the crown, as far as the chip's reach allows.
  Chips chips = server.chips;
  const float lift = server.has_crown && !is_down && chips.side == Side::above
                         ? std::min(chips.reach, 25 * scale)
                         : 0;
  chips.reach -= lift;
  hang_chips(board, {bounds.x, bounds.y - lift, bounds.width, bounds.height + lift}, chips);
  return bounds;
}

void draw_crowd(Board& board, const Box& box, std::span<const Color> members) {
  if (members.empty()) return;
  const auto count = static_cast<float>(members.size());
  const float columns = std::ceil(std::sqrt(count * box.width / box.height));
  const float rows = std::ceil(count / columns);
  const float pitch = std::min(box.width / columns, box.height / rows), radius = 0.38f * pitch;
  const Point first = Point{box.center()} - Point{columns - 1, rows - 1} * (pitch / 2);
  const bool has_edges = radius * board.scale() >= 4;  // a thinner edge wouldn't show
  const auto per_row = static_cast<std::size_t>(columns);
  for (std::size_t i = 0; i < members.size(); ++i) {
    const std::size_t line = i / per_row;
    const Point at =
        first + Point{static_cast<float>(i % per_row), static_cast<float>(line)} * pitch;
    const Pen::Scope noun = board.as_noun(members[i]);
    const Hue& hue = board.hue(members[i]);
    // An idle member is smaller, so that color isn't the only cue.
    const bool is_idle = members[i] == Color::idle;
    if (!is_idle && has_edges) board.disc(at + Point{0, 0.2f * radius}, radius, {hue.edge});
    board.disc(at, is_idle ? 0.62f * radius : radius, {is_idle ? hue.edge : hue.fill});
    if (members[i] == Color::down) board.disc(at, 0.6f * radius, {board.theme().region});
  }
}

}  // namespace microsims::cast
