// The rule as a diagram, with a row each for W, N and R.

#include "quorum_calculator/staging.hpp"
#include "quorum_calculator/view/parts.hpp"

namespace microsims::quorum_sim {
namespace {

using namespace cast;

// The space between two rows or cells, in board units.
constexpr float cell_gap = 5;

// A row that is divided into N columns.
struct QuorumRow {
  Board& board;
  Box box;
  int n;

  Box span(int first, int count) const {
    const float width = box.width / static_cast<float>(n);
    return Box{box.x + static_cast<float>(first) * width, box.y, static_cast<float>(count) * width,
               box.height}
        .inset_by(cell_gap / 2);
  }

  void outline(int first, int count, ImU32 color) const {
    board.box(span(first, count).inset_by(1), 4, {0, color});
  }

  // The notches let the reader count columns, which stand for no replica in particular.
  void fill(int first, int count, Color color) const {
    if (count <= 0) return;
    const Box bar = span(first, count);
    const Pen::Scope piece = board.piece(bar, color);
    board.box(bar, 4, {board.hue(color).fill});
    for (int column = first + 1; column < first + count; ++column) {
      const float x = span(column, 1).x - cell_gap / 2;
      board.box({x - 1, bar.bottom() - 0.3f * bar.height, 2, 0.3f * bar.height}, 0,
                {board.theme().region});
    }
  }

  void cell(int column, bool is_member, Color color) const {
    is_member ? fill(column, 1, color) : outline(column, 1, board.theme().board_edge);
  }
};

// The quorums pushed to opposite ends. The story's write can fall short of its quorum.
void draw_worst_case(Board& board, const distributed::Quorum& quorum, int written,
                     const QuorumRow& writes, const QuorumRow& replicas, const QuorumRow& reads) {
  const auto [n, w, r] = quorum;
  writes.outline(0, n, board.theme().board_edge);
  reads.outline(0, n, board.theme().board_edge);
  if (written < w) writes.outline(0, w, board.hue(Color::write).fill);
  writes.fill(0, written, Color::write);
  reads.fill(n - r, r, Color::read);
  replicas.fill(0, n, Color::idle);
  const int shared = distributed::Quorum{n, written, r}.least_overlap();
  if (shared > 0) {
    replicas.fill(n - r, shared, Color::good);
    const Box bar = replicas.span(n - r, shared);
    draw_icon(board, Icon::check, bar.center(), std::min(0.8f * board.em(), 0.6f * bar.height),
              board.hue(Color::good).ink);
    return;
  }
  const float seam = replicas.span(written, 1).x - cell_gap / 2;
  const float em = board.em();
  board.dashes({{seam, writes.box.y}, {seam, reads.box.bottom()}}, board.hue(Color::bad).text,
               0.15f * em, 0.25f * em, 0.35f * em);
}

// A column for each replica, with its number and its color.
void draw_members(Board& board, const Outcome& outcome, const QuorumRow& writes,
                  const QuorumRow& replicas, const QuorumRow& reads) {
  for (int node = 0; node < outcome.quorum.n; ++node) {
    const Replica& replica = outcome.replicas[node];
    writes.cell(node, replica.has_acknowledged, Color::write);
    reads.cell(node, replica.is_asked, Color::read);
    const Color color = replica.is_up ? color_of(outcome, node) : Color::down;
    const Box column = replicas.span(node, 1);
    const Box cell = Box::around(column.center(), column.width, column.height + cell_gap / 2);
    const Pen::Scope piece = board.piece(cell, color);
    board.box(cell, cell.height / 2, {board.hue(color).fill});
    board.text(cell.center(), number_text(node + 1), {.color = board.hue(color).ink});
  }
}

}  // namespace

void draw_quorums(Board& board, const Outcome& outcome, Box box) {
  const auto [n, w, r] = outcome.quorum;
  const float em = board.em();
  const float height = box.height / 3;
  const bool is_figure = board.has_layout(Layout::calculator);
  // If the write used another W, the figure has that number beside its writer, and the story in its bar.
  const bool has_other_w = outcome.acknowledged_w != w;
  const bool shows_members = outcome.has_both_quorums() && (is_figure || !has_other_w);
  const bool has_steppers = board.shows(Part::steppers) && board.canvas().offers("r");
  const auto start_row = [&](const char* id, std::string_view name, Color color) {
    Box row = cut_top(box, height);
    const Box heading = cut_left(row, 3.4f * em);
    const Box stepper = cut_left(row, 5.2f * em * board.phase("steppers", has_steppers));
    if (has_steppers) draw_stepper(board, {stepper.x + 2.6f * em, row.center().y}, id, color);
    draw_text(board, inside(heading, Side::left, 0), name, color);
    return QuorumRow{board, row, outcome.quorum.n};
  };
  const QuorumRow writes =
      start_row("w", shows_members && has_other_w ? "W" : phrase({"W = ", w}), Color::write);
  const QuorumRow replicas = start_row("n", phrase({"N = ", n}), Color::idle);
  const QuorumRow reads = start_row("r", phrase({"R = ", r}), Color::read);
  if (!is_figure && !board.shows(Part::bars)) return;
  if (shows_members) {
    draw_members(board, outcome, writes, replicas, reads);
  } else {
    // The figure's bars explain the verdict beside them, so they too follow from the settings alone.
    draw_worst_case(board, outcome.quorum, is_figure ? w : outcome.write_quorum_met, writes,
                    replicas, reads);
  }
}

}  // namespace microsims::quorum_sim
