#include "sharding_strategies/view_rows.hpp"

#include <algorithm>
#include <cmath>

#include "stage/draw/easing.hpp"
#include "stage/draw/palette.hpp"
#include "stage/draw/shapes.hpp"
#include "stage/text/text.hpp"

namespace microsims {
namespace {

using distributed::Column;
using distributed::Users;

constexpr float label_gap = 3;

// Slots for the rows of a shard, in reading order, as large as their number allows.
struct Grid {
  ImVec2 cell{0, 0};
  std::size_t columns = 1;

  // Square tiles without labels.
  static Grid plain(const Box& room, std::size_t rows) {
    return largest(room, rows, {0, 0}, room.width < 90 ? ImVec2{15, 15} : ImVec2{22, 22}, true);
  }
  // Has no size if labels of this width don't fit.
  static Grid labeled(const Box& room, std::size_t rows, float label_width) {
    return largest(room, rows, {label_width + 5, 14}, {52, 38}, false);
  }
  static Grid largest(const Box& room, std::size_t rows, ImVec2 least, ImVec2 most,
                      bool is_square) {
    // A small shard needs flat tiles, or their labels would run together.
    const float best_aspect = is_square ? 1 : room.width < 110 ? 1.4f : 1.1f;
    Grid grid;
    float best = 0;
    for (std::size_t count = 1; count <= std::min<std::size_t>(rows, 64); ++count) {
      const std::size_t lines = (rows + count - 1) / count;
      const float width = std::min(most.x, room.width / static_cast<float>(count));
      const float height = std::min({most.y, width, room.height / static_cast<float>(lines)});
      const float size = std::min(width / best_aspect, height);
      if (width < least.x || height < least.y || size <= best) continue;
      best = size;
      grid = {{is_square ? height : width, height}, count};
    }
    if (is_square && best > 0)
      grid.columns = std::max(grid.columns, static_cast<std::size_t>(room.width / best));
    return grid;
  }
  ImVec2 at(const Box& room, std::size_t i) const {
    const float left = room.center().x - cell.x * static_cast<float>(columns) / 2;
    const std::size_t line = i / columns;
    return {left + cell.x * (static_cast<float>(i % columns) + 0.5f),
            room.y + cell.y * (static_cast<float>(line) + 0.5f)};
  }
};

// A point on an arc that peaks at `top`.
ImVec2 on_way(ImVec2 from, ImVec2 to, float top, float share) {
  const ImVec2 at = LineSegment{from, to}.at(share);
  return {at.x, at.y - std::max(0.f, (from.y + to.y) / 2 - top) * 4 * share * (1 - share)};
}

ImU32 idle_fill(const Theme& theme) {
  return mixed(theme.card, theme.line, 0.55f);
}

// The most rows that a shard needs room for. Until every row has landed, that includes the old layout.
std::size_t most_rows(const ShardingStrategies& model, int side) {
  std::vector<std::size_t> before(256), after(256);
  for (const std::uint8_t shard : model.table(side).owners()) ++after[shard];
  if (model.clock() < model.departures(side).end()) {
    for (const std::uint8_t shard : model.table(side).before()) ++before[shard];
  }
  return std::max(*std::max_element(before.begin() + 1, before.end()),
                  *std::max_element(after.begin(), after.end()));
}

class Painter {
 public:
  Painter(const Canvas& canvas, const RowsLayout& layout, const ShardingStrategies& model, int side)
      : canvas_(canvas),
        rooms_(layout.rooms),
        router_(layout.router),
        followed_(layout.followed),
        layout_(layout),
        model_(model),
        side_(side),
        most_(std::max(most_rows(model, side),
                       layout.is_compared ? most_rows(model, 1 - side) : 1)) {}

  void draw_tiles() const {
    const float label_width =
        std::max(widest_label(side_), layout_.is_compared ? widest_label(1 - side_) : 0);
    Grid grid = Grid::labeled(layout_.smallest_room, most_, label_width);
    const bool labels_fit = layout_.allows_labels && grid.cell.x > 0;
    if (!labels_fit) grid = Grid::plain(layout_.smallest_room, most_);
    // Each shard's next free slot: in the old order, and for rows that stay, leave and arrive.
    std::vector<std::size_t> old(256), stays(256), leaves(256);
    for (std::size_t row = 0; row < after_.size(); ++row)
      leaves[after_[row]] += before_[row] == after_[row];
    std::vector<std::size_t> comes = leaves;
    // Before any row leaves, those that stay close ranks to make room for arrivals.
    const bool still = canvas_.reduced_motion();
    const float sorted =
        still || departures_.count == 0 || departures_.wait == 0ms
            ? 1
            : ease_in_out(progress_between(model_.clock(), 700ms, departures_.wait));
    std::vector<Tile> tiles, flying;
    std::uint32_t number = 0;
    for (std::uint32_t row = 0; row < after_.size(); ++row) {
      const std::uint8_t from = before_[row], to = after_[row];
      const bool had_shard = from != 0 && from <= rooms_.size();
      ImVec2 begin = router_;
      if (had_shard) {
        const Box& room = rooms_[from - 1];
        const std::size_t slot = (from == to ? stays : leaves)[from]++;
        begin = LineSegment{grid.at(room, old[from]++), grid.at(room, slot)}.at(sorted);
      }
      if (from == to) {
        tiles.push_back({row, begin, false});
        continue;
      }
      const ImVec2 end = grid.at(rooms_[to - 1], comes[to]++);
      const float share = share_on_way(number++);
      if (share >= 1) {
        tiles.push_back({row, end, true});
      } else if (share > 0 && !still) {
        flying.push_back(
            {row, on_way(begin, end, top_of_way(row, from), ease_in_out(share)), true});
      } else if (had_shard) {
        tiles.push_back({row, begin, true});
      }
    }
    for (const Tile& tile : tiles) draw(tile, grid.cell, labels_fit);
    for (const Tile& tile : flying) draw(tile, grid.cell, labels_fit);
  }

  // Too many rows for tiles become a bar, with dots for a sample of those in flight.
  void draw_levels() const {
    const Theme& theme = canvas_.theme();
    std::vector<std::size_t> still(256), changed(256);
    const std::uint32_t landed = departures_.landed(model_.clock()),
                        departed = departures_.departed(model_.clock()),
                        every = std::max(1u, departures_.count / 60);
    std::vector<std::pair<std::uint32_t, std::uint32_t>> sample;  // a row, and its number
    std::uint32_t number = 0;
    for (std::uint32_t row = 0; row < after_.size(); ++row) {
      const std::uint8_t from = before_[row], to = after_[row];
      if (from == to) {
        ++still[to];
      } else if (number < landed) {
        ++(model_.searches() ? still : changed)[to];
      } else if (number >= departed) {
        ++changed[from];
      } else if (number % every == 0) {
        sample.emplace_back(row, number);
      }
      number += from != to;
    }
    const float unit = 1 / (static_cast<float>(most_) * 1.05f);
    const float height = layout_.smallest_room.height;
    const auto top = [&](std::size_t box) {
      const Box& room = rooms_[box - 1];
      return room.bottom() - height * static_cast<float>(still[box] + changed[box]) * unit;
    };
    for (std::size_t box = 1; box <= rooms_.size(); ++box) {
      const Box room = rooms_[box - 1].middle(std::min(64.f, 0.6f * rooms_[box - 1].width));
      const bool is_asked = model_.asked_of(static_cast<int>(box), side_) != nullptr;
      const float upper = top(box),
                  middle = upper + height * static_cast<float>(changed[box]) * unit;
      canvas_.rounded({room.x, upper, room.width, middle - upper}, theme.orange.fill, 3);
      canvas_.rounded({room.x, middle, room.width, room.bottom() - middle},
                      is_asked ? theme.blue.fill : idle_fill(theme), 3);
    }
    if (canvas_.reduced_motion()) return;
    for (const auto& [row, place] : sample) {
      const float spread = static_cast<float>(row % 17) / 17 - 0.5f;
      const auto mouth = [&](std::size_t box) {
        const Box& room = rooms_[box - 1];
        return ImVec2{room.center().x + spread * room.width * 0.4f, top(box)};
      };
      const std::uint8_t from = before_[row];
      canvas_.disc(on_way(from == 0 ? router_ : mouth(from), mouth(after_[row]),
                          top_of_way(row, from), ease_in_out(share_on_way(place))),
                   3.5f, theme.orange.fill);
    }
  }

 private:
  struct Tile {
    std::uint32_t row;
    ImVec2 at;
    bool is_changed;  // moved or inserted by the last change
  };

  float share_on_way(std::uint32_t number) const {
    const Milliseconds departs = departures_.departs(number);
    return progress_between(model_.clock(), departs, departs + departures_.way);
  }

  // Vary the arcs so that rows don't hide each other. New rows come straight from the router.
  float top_of_way(std::uint32_t row, std::uint8_t from) const {
    return from == 0 ? 1e6f : rooms_.front().y + 9 + 4 * static_cast<float>(row % 4);
  }

  // Tiles show the shard key, or a name's initial. Sign-up dates are too long, but they rise with the ID.
  Column label_column(int side) const {
    const Column column = model_.table(side).scheme().column();
    return column == Column::signup ? Column::user_id : column;
  }

  // The width of the widest label, once it has shrunk to 12 px.
  float widest_label(int side) const {
    const Column column = label_column(side);
    const char* widest = column == Column::name      ? "M"
                         : column == Column::country ? "GB"
                         : after_.size() < 100       ? "00"
                                                     : "000";
    return canvas_.text_width(widest, TextSize::small) * 12 / 13;
  }

  void draw(const Tile& tile, ImVec2 cell, bool is_labeled) const {
    const Theme& theme = canvas_.theme();
    const auto* asked = model_.searches() ? model_.asked_of(after_[tile.row], side_) : nullptr;
    const bool is_found = asked && model_.now() >= asked->asked && model_.finds(tile.row);
    ImU32 fill = is_labeled ? theme.plain.fill : idle_fill(theme), ink = theme.text;
    if (is_found || (tile.is_changed && !model_.searches())) {
      const Hue& hue = is_found ? theme.blue : theme.orange;
      fill = hue.fill;
      ink = hue.ink;
    }
    const float gap = cell.y >= 26 ? 4 : cell.y >= 7 ? 2 : 1;
    const Box box = Box::around(tile.at, cell.x - gap, cell.y - gap);
    const float radius = std::min(5.f, box.height / 4);
    if (followed_ == tile.row) canvas_.rounded(box.inset_by(-2), theme.text, radius + 2);
    canvas_.rounded(box, fill, radius);
    if (is_labeled) draw_label(tile, cell, ink);
    if (!canvas_.has_cue("task") && canvas_.is_hovered(box))
      canvas_.tooltip(model_.words_for(tile.row, side_));
  }

  void draw_label(const Tile& tile, ImVec2 cell, ImU32 ink) const {
    const Column column = label_column(side_);
    std::string label = Users::text(column, model_.table().users().value(tile.row, column));
    if (column == Column::name) label.resize(1);
    const TextSize size = cell.y >= 30 ? TextSize::medium_strong : TextSize::small;
    // A tile that is passing over other text goes unlabeled for the moment.
    const float width = std::min(cell.x - label_gap, canvas_.text_width(label, size));
    const float height = 0.7f * canvas_.line_height(size);
    if (!canvas_.is_free(Box::around(tile.at, width, height))) return;
    canvas_.text(tile.at, label, {size, ink, Align::center, cell.x - label_gap});
  }

  const Canvas& canvas_;
  const std::vector<Box>& rooms_;
  ImVec2 router_;
  std::optional<std::uint32_t> followed_;
  const RowsLayout& layout_;
  const ShardingStrategies& model_;
  int side_;
  std::size_t most_;
  // Each row's shard. A new row's `before_` is 0.
  const std::vector<std::uint8_t>& before_ = model_.table(side_).before();
  const std::vector<std::uint8_t>& after_ = model_.table(side_).owners();
  const Departures& departures_ = model_.departures(side_);
};

}  // namespace

void draw_rows(const Canvas& canvas, const RowsLayout& layout, const ShardingStrategies& model,
               int side) {
  const Painter painter{canvas, layout, model, side};
  if (model.table(side).users().size() > ShardingStrategies::rows_to_show) {
    painter.draw_levels();
  } else {
    painter.draw_tiles();
  }
}

}  // namespace microsims
