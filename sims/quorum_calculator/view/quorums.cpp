// The rule as a diagram: W cells counted from the left, and R cells from the right.

#include "quorum_calculator/staging.hpp"
#include "quorum_calculator/texts.hpp"
#include "quorum_calculator/view/parts.hpp"

namespace microsims::quorum_sim {
namespace {

using namespace cast;
namespace texts = quorum_calculator_texts;

// The space between two cells, in board units.
constexpr float cell_gap = 4;

// `count` cells of a row that has `all`, from the one at `first`.
Box cells_of(const Box& row, int all, float first, float count) {
  const float width = row.width / static_cast<float>(all);
  return {row.x + first * width + cell_gap / 2, row.y + 0.1f * row.height,
          std::max(0.f, count * width - cell_gap), 0.8f * row.height};
}

void draw_bar(Board& board, const Box& bar, Color color, std::string_view words,
              std::string_view in_short) {
  const Pen::Scope piece = board.piece(bar, color);
  board.box(bar, 5, {board.hue(color).fill});
  board.text(bar.center(), board.fitting({words, in_short, ""}, bar.width - 0.5f * board.em()),
             {.color = board.hue(color).ink});
}

// A quorum's bar over the replicas that are up, and an empty outline for each one that it lacks.
void draw_needed(Board& board, const Outcome& outcome, const Box& row, int needed, Color color,
                 Text name, Text short_name) {
  const int n = outcome.quorum.n;
  const int found = std::min(needed, outcome.up);
  for (int i = n - needed; i < n - found; ++i) {
    board.dashed_box(cells_of(row, n, static_cast<float>(i), 1).inset_by(1),
                     board.hue(Color::bad).text, 0.12f * board.em());
  }
  if (found == 0) return;
  const Box bar = cells_of(row, n, static_cast<float>(n - found), static_cast<float>(found));
  if (found == needed) return draw_bar(board, bar, color, name, short_name);
  draw_bar(board, bar, color, fill(texts::count_only, {{"count", found}, {"needed", needed}}), {});
}

void draw_survivors(Board& board, const Outcome& outcome, const Box& row) {
  for (int i = 0; i < outcome.quorum.n; ++i) {
    const bool is_down = i < outcome.down;
    const Box cell = cells_of(row, outcome.quorum.n, static_cast<float>(i), 1);
    draw_bar(board, cell, is_down ? Color::down : Color::idle, {}, {});
    if (is_down)
      draw_icon(board, Icon::cross, cell.center(), 0.7f * board.em(), board.hue(Color::down).ink);
  }
}

}  // namespace

void draw_quorums(Board& board, const Outcome& outcome, Box box, bool has_bars) {
  const auto [n, w, r] = outcome.quorum;
  const float em = board.em(), height = box.height / 3;
  const bool has_steppers = board.shows(Part::steppers) && board.canvas().offers("r");
  const auto start_row = [&](const char* id, const char* name, int value, Color color) {
    Box row = cut_top(box, height);
    const Box heading = cut_left(row, 3.4f * em);
    const Box stepper = cut_left(row, 5.2f * em * board.phase("steppers", has_steppers));
    if (has_steppers) draw_stepper(board, {stepper.x + 2.6f * em, row.center().y}, id, color);
    draw_text(board, inside(heading, Side::left, 0), phrase({name, " = ", value}), color);
    return row;
  };
  const Box writes = start_row("w", "W", w, Color::write);
  const Box replicas = start_row("n", "N", n, Color::idle);
  const Box reads = start_row("r", "R", r, Color::read);
  if (!has_bars) return;
  if (board.has_layout(Layout::calculator) && outcome.down > 0) {
    draw_needed(board, outcome, writes, w, Color::write, texts::write_quorum, texts::write);
    draw_survivors(board, outcome, replicas);
    draw_needed(board, outcome, reads, r, Color::read, texts::read_quorum, texts::read);
    return;
  }

  // The figure's bars explain the verdict beside them, so they too follow from the settings alone.
  const int written = board.has_layout(Layout::calculator) ? w : outcome.write_quorum_met;
  const auto eased = [&](const char* key, int cells) {
    return board.canvas().tween(key, static_cast<float>(cells));
  };
  const Box write_bar = cells_of(writes, n, 0, eased("written", written));
  if (written < w) {
    const NamedValues counts = {{"count", written}, {"needed", w}};
    board.box(cells_of(writes, n, 0, eased("w", w)), 5, {0, board.hue(Color::write).fill});
    draw_bar(board, write_bar, Color::write, fill(texts::count_acknowledged, counts),
             fill(texts::count_only, counts));
  } else {
    draw_bar(board, write_bar, Color::write, texts::write_quorum, texts::write);
  }
  draw_bar(board, cells_of(reads, n, eased("unread", n - r), eased("r", r)), Color::read,
           texts::read_quorum, texts::read);
  for (int i = 0; i < n; ++i) {
    const bool is_shared = i < written && i >= n - r;
    const Box cell = cells_of(replicas, n, static_cast<float>(i), 1);
    draw_bar(board, cell, is_shared ? Color::good : Color::idle, {}, {});
    if (is_shared)
      draw_icon(board, Icon::check, cell.center(), 0.8f * em, board.hue(Color::good).ink);
  }
  if (written + r > n) return;
  const float seam =
      cells_of(replicas, n, static_cast<float>(written + n - r) / 2, 0).x - cell_gap / 2;
  board.dashes({{seam, writes.y}, {seam, reads.bottom()}}, board.hue(Color::bad).text, 0.15f * em,
               0.25f * em, 0.35f * em);
}

}  // namespace microsims::quorum_sim
