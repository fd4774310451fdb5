#include "sharding_strategies/view/rows.hpp"

#include <algorithm>

#include "sharding_strategies/narrator/labels.hpp"
#include "sharding_strategies/staging.hpp"
#include "stage/draw/easing.hpp"

namespace microsims::sharding_scene {

using namespace cast;
using distributed::Column, distributed::Users;

void draw_slab(Board& board, const Box& box, Color color, bool is_outlined) {
  const Hue& hue = board.hue(color);
  const float radius = std::min(4.f, box.height / 4);
  const Pen::Scope noun = board.as_noun(color);
  if (box.height >= 8)
    board.box(moved(box, {0, std::min(2.5f, box.height / 9)}), radius, {hue.edge});
  board.box(box, radius,
            {box.height >= 8 || color != Color::idle ? hue.fill : hue.edge,
             is_outlined ? board.theme().text : 0});
}

Stacks::Stacks(Board& board, const ShardingStrategies& model, int side, const Box& room, int places,
               std::optional<std::uint32_t> followed)
    : board_(board),
      model_(model),
      side_(side),
      table_(model.table(side)),
      room_(room),
      pitch_(room.width / static_cast<float>(places)),
      followed_(followed) {
  for (std::size_t row = 0; row < table_.owners().size(); ++row) {
    const std::uint8_t from = table_.before()[row], to = table_.owners()[row];
    ++had_[from];
    ++has_[to];
    kept_[to] += from == to;
  }
  choose_grid();
}

// Takes the fewest columns that leave room for labels, or else makes each row a stripe of a bar.
void Stacks::choose_grid() {
  // Sides that are compared share one scale.
  std::size_t most = 1;
  for (int side = 0; side <= board_.has_layout(Layout::compared); ++side) {
    for (const auto* owners : {&model_.table(side).before(), &model_.table(side).owners()}) {
      decltype(has_) counts{};
      for (const std::uint8_t shard : *owners) most = std::max(most, shard ? ++counts[shard] : 0);
    }
  }
  cell_ = {0.6f * pitch_, room_.height / static_cast<float>(most)};
  const float em = board_.em();
  const bool is_country = table_.scheme().column() == Column::country;
  const char* widest_id = table_.users().size() < 100 ? "00" : "000";
  const float label =
      board_.measure(is_country ? "GB" : widest_id, {.is_bold = false}).x + 0.15f * em;
  const auto most_lines = static_cast<std::size_t>(room_.height / (1.09f * em));
  const std::size_t columns = std::max<std::size_t>(2, (most + most_lines - 1) / most_lines);
  const float width = 0.9f * pitch_ / static_cast<float>(columns);
  has_labels_ = width >= label;
  if (!has_labels_) return;
  const std::size_t lines = (most + columns - 1) / columns;
  cell_ = {std::min(3.3f * em, width),
           std::min(1.45f * em, room_.height / static_cast<float>(lines))};
  columns_ = columns;
}

Point Stacks::slot(int shard, std::size_t index) const {
  const std::size_t line = index / columns_;
  const float across = static_cast<float>(index % columns_) - static_cast<float>(columns_ - 1) / 2;
  return {x_of(shard) + cell_.x * across,
          room_.bottom() - cell_.y * (static_cast<float>(line) + 0.5f)};
}

Point Stacks::top(int shard) const {
  const bool is_moving = model_.clock() < model_.departures(side_).end();
  const std::size_t rows = std::max<std::size_t>({1, has_[shard], is_moving ? had_[shard] : 0});
  return {x_of(shard), slot(shard, rows - 1).y - cell_.y / 2 - 3};
}

// A name gets its initial. Sign-up dates are too long, but they rise with the ID.
std::string Stacks::label_of(std::uint32_t row) const {
  const Column key = table_.scheme().column(),
               column = key == Column::signup ? Column::user_id : key;
  const std::string label = Users::text(column, table_.users().value(row, column));
  return column == Column::name ? label.substr(0, 1) : label;
}

void Stacks::draw_row(std::uint32_t row, Point at) {
  const auto* asked =
      model_.query_has_filter() ? model_.asked_of(table_.owners()[row], side_) : nullptr;
  const bool has_failed = side_ == 0 && model_.lookup_failed();
  const bool is_changed = table_.before()[row] != table_.owners()[row] && !model_.asked();
  const bool is_found = asked && model_.now() >= asked->asked && model_.matches_query(row);
  const Color color = has_failed && model_.matches_query(row)         ? Color::bad
                      : is_found || (followed_ == row && !is_changed) ? Color::read
                      : is_changed                                    ? Color::write
                                                                      : Color::idle;
  const Box box = Box::around(at, cell_.x - std::min(4.f, 0.08f * cell_.x + 0.5f), 0.82f * cell_.y);
  draw_slab(board_, box, color, followed_ == row);
  const Pen::Scope noun = board_.as_noun(color);
  if (has_labels_)
    board_.text(at, label_of(row), {.color = board_.hue(color).ink, .is_bold = followed_ == row});
  if (followed_ && board_.canvas().touch(phrase({"row ", row}), board_.to_canvas(box)).clicked)
    tapped_ = row;
  if (board_.shows(Part::tooltips) && board_.canvas().is_hovered(board_.to_canvas(box)))
    board_.canvas().tooltip(sharding_sim::row_tooltip(model_, row, side_));
}

void Stacks::draw_bars() const {
  const std::vector<std::size_t> held = model_.row_counts(side_);
  for (int shard = 1; shard <= model_.shards(); ++shard) {
    const auto bar = [&](std::size_t rows, Color color) {
      const float height = cell_.y * static_cast<float>(rows);
      draw_slab(board_, {x_of(shard) - cell_.x / 2, room_.bottom() - height, cell_.x, height},
                color);
    };
    if (!model_.asked()) bar(held[shard], Color::write);
    bar(model_.asked() ? held[shard] : kept_[shard],
        model_.asked_of(shard, side_) ? Color::read : Color::idle);
  }
}

void Stacks::draw(Point router) {
  if (table_.users().size() > ShardingStrategies::rows_to_show) return draw_bars();
  const Departures& departures = model_.departures(side_);
  const bool is_still = board_.canvas().reduced_motion();
  // Before any row leaves, those that stay sink to the bottom of their stack.
  const float sorted = is_still || departures.count == 0 || departures.wait == 0ms
                           ? 1
                           : ease_in_out(progress_between(model_.clock(), 700ms, departures.wait));
  // Each shard's next free slot: in the old order, and for rows that stay, leave and arrive.
  decltype(kept_) old{}, stays{}, leaves = kept_, comes = kept_;
  std::vector<std::pair<std::uint32_t, Point>> flying;
  // Rows pass over each other, so they don't count as occupying space until they have landed.
  auto& occupied = board_.canvas().occupied_areas();
  const std::size_t count = occupied.size();
  std::uint32_t number = 0;
  for (std::uint32_t row = 0; row < table_.owners().size(); ++row) {
    const int from = table_.before()[row], to = table_.owners()[row];
    const Point in_order = slot(from, from == to ? stays[from]++ : leaves[from]++);
    const Point start = from == 0 ? router : between(slot(from, old[from]++), in_order, sorted);
    if (from == to) {
      draw_row(row, start);
      continue;
    }
    const Point end = slot(to, comes[to]++);
    const Milliseconds departs = departures.departs(number++);
    const float share =
        ease_in_out(progress_between(model_.clock(), departs, departs + departures.travel_time));
    const float rise = from == 0 ? 0 : std::max(0.f, (start.y + end.y) / 2 - room_.y);
    if (share >= 1) {
      draw_row(row, end);
    } else if (share > 0 && !is_still) {
      flying.emplace_back(row,
                          between(start, end, share) - Point{0, 4 * rise * share * (1 - share)});
    } else if (from != 0) {
      draw_row(row, start);
    }
  }
  for (const auto& [row, at] : flying) draw_row(row, at);
  if (model_.clock() < departures.end()) occupied.resize(count);
}

}  // namespace microsims::sharding_scene
