#include "consistent_hash_ring/view/dial.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "order/stable_sort.hpp"

namespace microsims::ring_sim {

using namespace cast;

namespace {

// How far a ray in this direction runs inside a box of this size, from a corner.
float length_within(Point size, Point way) {
  return 1 / std::max(std::abs(way.x) / size.x, std::abs(way.y) / size.y);
}

}  // namespace

Point Dial::at(float angle, float distance) const {
  return polar(center, distance, angle - full_turn / 4);
}

Route Dial::arc(float from, float sweep, float distance) const {
  return cast::arc(center, distance, from - full_turn / 4, from + sweep - full_turn / 4);
}

float angle_of(Hash hash) {
  return static_cast<float>(hash) * (full_turn / 4294967296.f);
}

void spread_out(std::vector<float>& angles, float radius, Point size) {
  std::vector<float*> sorted;
  sorted.reserve(angles.size());
  for (float& angle : angles) sorted.push_back(&angle);
  distributed::stable_sort(sorted, [](const float* a, const float* b) { return *a < *b; });
  bool has_moved = true;
  for (int round = 0; round < 200 && std::exchange(has_moved, false); ++round) {
    for (std::size_t i = 0; i < sorted.size(); ++i) {
      const std::size_t next = (i + 1) % sorted.size();
      const float gap = *sorted[next] + (next == 0 ? full_turn : 0) - *sorted[i];
      const float overlap = length_within(size, polar({}, 1, *sorted[i] + gap / 2)) / radius - gap;
      if (overlap <= 1e-3f) continue;
      *sorted[i] -= overlap / 2;
      *sorted[next] += overlap / 2;
      has_moved = true;
    }
  }
}

Hue owner_hue(const Theme& theme, NodeId node) {
  struct Colors {
    ImU32 fill, print;
  };
  constexpr Colors colors[] = {{rgb(0x1963e2), white}, {rgb(0xffe95b), ink},
                               {rgb(0x147c4d), white}, {rgb(0xf5a1c3), ink},
                               {rgb(0x7fd0fe), ink},   {rgb(0x842f9a), white},
                               {rgb(0xb5e9b1), ink},   {rgb(0x72431b), white}};
  const Colors& color = colors[(node - 1) % std::size(colors)];
  return {.fill = color.fill,
          .edge = mixed(color.fill, ink, 0.35f),
          .ink = color.print,
          .text = mixed(color.fill, theme.text, 0.58f)};
}

Hue replica_hue(const Theme& theme, NodeId node) {
  const ImU32 fill = owner_hue(theme, node).fill;
  return {.fill = mixed(fill, white, 0.62f), .edge = fill, .ink = ink, .text = 0};
}

void draw_key(Board& board, Box box, std::string_view words, const Hue& hue, bool has_migrated,
              std::span<const Plate> plates, float plate_width) {
  const Pen::Scope piece = board.piece(box, has_migrated ? Color::write : Color::idle);
  const float margin = 0.1f * board.em();
  board.box(box, 4, {hue.fill});
  Box end = cut_right(box, static_cast<float>(plates.size()) * plate_width);
  for (const Plate& plate : plates) {
    const Box cell = cut_left(end, plate_width);
    const Box face{cell.x, cell.y + margin, cell.width - margin, cell.height - 2 * margin};
    board.box(face, 3, {plate.hue.fill});
    board.text(face.center(), plate.mark, {.color = plate.hue.ink, .is_bold = false});
  }
  board.text(box.center(), words, {.color = hue.ink});
}

Point nearest_in(const Box& box, Point to) {
  return {std::clamp(to.x, box.x, box.right()), std::clamp(to.y, box.y, box.bottom())};
}

bool Outskirts::is_free(const Box& box) const {
  const Box padded = box.inset_by(-0.1f * board_.em());
  return zone_.contains(padded.top_left()) && zone_.contains(padded.bottom_right()) &&
         (nearest_in(box, dial_.center) - dial_.center).length() > dial_.radius + dial_.band() &&
         board_.canvas().is_free(board_.to_canvas(padded)) &&
         std::none_of(taken_.begin(), taken_.end(),
                      [&](const Box& other) { return other.overlaps(padded); });
}

std::optional<Box> Outskirts::claim(Point anchor, Point size, float least, float most) {
  constexpr int directions = 24;
  const float step = 0.4f * board_.em();
  const Point outward = (anchor - dial_.center).unit();
  for (int ring = 0; least + step * static_cast<float>(ring) <= most; ++ring) {
    for (int i = 0; i < directions; ++i) {
      // Straight out first, and then farther and farther to either side.
      const int turns = i % 2 == 0 ? i / 2 : -(i + 1) / 2;
      const Point turn = polar({}, 1, full_turn * static_cast<float>(turns) / directions);
      const Point way = outward * turn.x + outward.normal() * turn.y;
      const float distance = least + step * static_cast<float>(ring) + length_within(size, way) / 2;
      const Box box = Box::around(anchor + way * distance, size.x, size.y);
      if (!is_free(box)) continue;
      take(box);
      return box;
    }
  }
  return std::nullopt;
}

}  // namespace microsims::ring_sim
