// The rule as a diagram: W cells counted from the left, and R cells from the right.

#include "quorum_calculator/staging.hpp"
#include "quorum_calculator/view/parts.hpp"

namespace microsims::quorum_sim {
namespace {

using namespace cast;

// The space between two cells, in board units.
constexpr float cell_gap = 5;

// One of the `all` cells of a row.
Box cell_of(const Box& row, int all, int index) {
  const float width = row.width / static_cast<float>(all);
  return {row.x + static_cast<float>(index) * width + cell_gap / 2, row.y + cell_gap / 2,
          width - cell_gap, row.height - cell_gap};
}

void draw_cell(Board& board, const Box& cell, Color color, Icon icon = Icon::none) {
  const Pen::Scope piece = board.piece(cell, color);
  board.box(cell, 4, {board.hue(color).fill});
  if (icon == Icon::none) return;
  draw_icon(board, icon, cell.center(), std::min(0.8f * board.em(), 0.6f * cell.height),
            board.hue(color).ink);
}

struct QuorumRow {
  Color color;
  Side starts_at;
  int needed;
  int met;  // the story's write can fall short of its quorum
};

void draw_quorum(Board& board, const Box& row, int n, const QuorumRow& quorum) {
  for (int i = 0; i < n; ++i) {
    const Box cell = cell_of(row, n, quorum.starts_at == Side::left ? i : n - 1 - i);
    const bool is_needed = i < quorum.needed;
    if (i < quorum.met) {
      draw_cell(board, cell, quorum.color);
    } else {
      const ImU32 outline = is_needed ? board.hue(quorum.color).fill : board.theme().board_edge;
      board.box(cell.inset_by(1), 4, {0, outline});
    }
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

  // The figure's cells explain the verdict beside them, so they too follow from the settings alone.
  const bool is_figure = board.has_layout(Layout::calculator);
  const int written = is_figure ? w : outcome.write_quorum_met;
  draw_quorum(board, writes, n, {Color::write, Side::left, w, written});
  draw_quorum(board, reads, n, {Color::read, Side::right, r, r});
  for (int i = 0; i < n; ++i) {
    const Color color = i < written && i >= n - r ? Color::good : Color::idle;
    draw_cell(board, cell_of(replicas, n, i), color, verdict_icon(color));
  }
  if (written + r > n) return;
  const float seam = cell_of(replicas, n, written).x - cell_gap / 2;
  board.dashes({{seam, writes.y}, {seam, reads.bottom()}}, board.hue(Color::bad).text, 0.15f * em,
               0.25f * em, 0.35f * em);
}

}  // namespace microsims::quorum_sim
