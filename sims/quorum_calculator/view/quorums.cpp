// The rule as a diagram, with a row each for W, N and R.

#include <algorithm>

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

  void fill(int first, int count, Color color) const {
    if (count <= 0) return;
    const Box bar = span(first, count);
    const Pen::Scope piece = board.piece(bar, color);
    board.box(bar, 4, {board.hue(color).fill});
  }

  void cell(int column, bool is_member, Color color) const {
    is_member ? fill(column, 1, color) : outline(column, 1, board.theme().board_edge);
  }

  float mark_radius() const { return 0.42f * std::min(span(0, 1).width + cell_gap, box.height); }

  void mark_spare(int column) const {
    board.disc(span(column, 1).center(), 0.8f * mark_radius(), {0, board.theme().rail, 2});
  }

  void mark_crash(int column, Color color) const {
    draw_badge(board, Icon::cross, span(column, 1).center(), mark_radius(), color);
  }

  // A circle for each replica that a quorum can spare. Crashes use them up, starting from the side that
  // is away from its bar, and then cut into the bar.
  void mark_tolerance(int spare, int down, Side from) const {
    for (int count = 0; count < std::max(spare, down); ++count) {
      const int column = from == Side::left ? count : n - 1 - count;
      if (count < down) {
        mark_crash(column, count < spare ? Color::down : Color::bad);
      } else {
        mark_spare(column);
      }
    }
  }
};

struct QuorumRows {
  QuorumRow writes;
  QuorumRow replicas;
  QuorumRow reads;
};

// A measurement's arrow. A check mark would seem to vouch for the replica that is drawn above it.
void draw_extent(Board& board, const Box& bar, ImU32 color) {
  const float head = std::min(0.2f * bar.height, 0.2f * bar.width);
  const Point left = Point{bar.left_middle()} + Point{0.7f * head, 0};
  const Point right = Point{bar.right_middle()} - Point{0.7f * head, 0};
  board.line({left, right}, color, 2);
  board.line({left + Point{head, -head}, left, left + Point{head, head}}, color, 2);
  board.line({right - Point{head, -head}, right, right - Point{head, head}}, color, 2);
}

// The quorums as lengths, pushed to opposite ends. The story's write can fall short of its quorum.
void draw_worst_case(Board& board, const Outcome& outcome, int written, const QuorumRows& rows) {
  const auto& [writes, replicas, reads] = rows;
  const auto [n, w, r] = outcome.quorum;
  if (written < w) writes.outline(0, w, board.hue(Color::write).fill);
  writes.fill(0, written, Color::write);
  writes.mark_tolerance(outcome.quorum.write_tolerance(), outcome.down, Side::right);
  reads.fill(n - r, r, Color::read);
  reads.mark_tolerance(outcome.quorum.read_tolerance(), outcome.down, Side::left);
  replicas.fill(0, n, Color::idle);
  const int shared = distributed::Quorum{n, written, r}.least_overlap();
  if (shared > 0) {
    replicas.fill(n - r, shared, Color::good);
    draw_extent(board, replicas.span(n - r, shared), board.hue(Color::good).ink);
    return;
  }
  const float seam = replicas.span(written, 1).x - cell_gap / 2;
  const float em = board.em();
  board.dashes({{seam, writes.box.y}, {seam, reads.box.bottom()}}, board.hue(Color::bad).text,
               0.15f * em, 0.25f * em, 0.35f * em);
}

// The read that shares the fewest replicas with the write quorum, as outlines.
void draw_worst_read(Board& board, const Outcome& outcome, const QuorumRow& reads) {
  int shared = outcome.quorum.least_overlap();
  int others = outcome.quorum.r - shared;
  for (int node = outcome.quorum.n - 1; node >= 0; --node) {
    const bool is_shared = outcome.replicas[node].has_acknowledged;
    int& left = is_shared ? shared : others;
    if (left == 0) {
      reads.cell(node, false, Color::read);
      continue;
    }
    --left;
    const Hue& hue = board.hue(is_shared ? Color::good : Color::read);
    const Box cell = reads.span(node, 1).inset_by(1);
    board.box(cell, 4, {mixed(board.theme().region, hue.fill, 0.25f)});
    board.dashed_box(cell, hue.text, 2);
  }
}

// A column for each replica, with its number and its color.
void draw_members(Board& board, const Outcome& outcome, const QuorumRows& rows) {
  const auto& [writes, replicas, reads] = rows;
  if (!outcome.has_both_quorums()) draw_worst_read(board, outcome, reads);
  for (int node = 0; node < outcome.quorum.n; ++node) {
    const Replica& replica = outcome.replicas[node];
    writes.cell(node, replica.has_acknowledged, Color::write);
    if (outcome.has_both_quorums()) reads.cell(node, replica.is_asked, Color::read);
    if (!replica.is_up) {
      writes.mark_crash(node, Color::down);
      reads.mark_crash(node, Color::down);
    }
    const Color color = replica.is_up ? color_of(outcome, node) : Color::down;
    const Box column = replicas.span(node, 1);
    const Box cell = Box::around(column.center(), column.width, column.height + cell_gap / 2);
    const Pen::Scope piece = board.piece(cell, color);
    board.box(cell, cell.height / 2, {board.hue(color).fill});
    board.text(cell.center(), number_text(node + 1), {.color = board.hue(color).ink});
  }
}

// Whether the columns stand for the replicas. Otherwise, the rows are only lengths.
bool has_column_per_replica(const Board& board, const Outcome& outcome) {
  if (outcome.write != Progress::succeeded) return false;
  // A design's bars show what it can spare, until its test has two quorums to compare.
  if (board.has_layout(Layout::design)) return outcome.has_both_quorums();
  // If the write used another W, the figure has that number beside its writer, and the story in its bar.
  const bool has_same_w = outcome.acknowledged_w == outcome.quorum.w;
  if (outcome.has_both_quorums()) return has_same_w || board.has_layout(Layout::calculator);
  return has_same_w && outcome.down == 0 && outcome.read == Progress::none;
}

}  // namespace

void draw_quorums(Board& board, const Outcome& outcome, Box box) {
  const auto [n, w, r] = outcome.quorum;
  const float em = board.em();
  const float height = box.height / 3;
  const bool is_figure = board.has_layout(Layout::calculator);
  const bool has_other_w = outcome.acknowledged_w != w;
  const bool shows_members = has_column_per_replica(board, outcome);
  const bool has_steppers = board.shows(Part::steppers) && board.canvas().offers("r");
  const auto start_row = [&](const char* id, std::string_view name, Color color) {
    Box row = cut_top(box, height);
    const Box heading = cut_left(row, 3.4f * em);
    const Box stepper = cut_left(row, 5.2f * em * board.phase("steppers", has_steppers));
    if (has_steppers) draw_stepper(board, {stepper.x + 2.6f * em, row.center().y}, id, color);
    draw_text(board, inside(heading, Side::left, 0), name, color);
    return QuorumRow{board, row, outcome.quorum.n};
  };
  const QuorumRows rows{
      start_row("w", shows_members && has_other_w ? "W" : phrase({"W = ", w}), Color::write),
      start_row("n", phrase({"N = ", n}), Color::idle),
      start_row("r", phrase({"R = ", r}), Color::read)};
  if (shows_members) {
    draw_members(board, outcome, rows);
  } else {
    // The figure's bars explain the verdict beside them, so they too follow from the settings alone.
    draw_worst_case(board, outcome, is_figure ? w : outcome.write_quorum_met, rows);
  }
}

}  // namespace microsims::quorum_sim
