// The rule as a diagram: W measured from the left, and R from the right. It has lengths and no cells,
// which readers would take for the replicas above.

#include "quorum_calculator/staging.hpp"
#include "quorum_calculator/texts.hpp"
#include "quorum_calculator/view/parts.hpp"

namespace microsims::quorum_sim {
namespace {

using namespace cast;
namespace texts = quorum_calculator_texts;

// The part of a row that is `length` long and begins at `start`, if the whole row is `all`.
Box part_of(const Box& row, int all, float start, float length) {
  const float unit = row.width / static_cast<float>(all);
  return {row.x + start * unit, row.y + 0.1f * row.height, length * unit, 0.8f * row.height};
}

// The last `length` of a row.
Box end_of(const Box& row, int all, int length) {
  return part_of(row, all, static_cast<float>(all - length), static_cast<float>(length));
}

void draw_bar(Board& board, const Box& bar, Color color, std::string_view words,
              std::string_view in_short) {
  const Pen::Scope piece = board.piece(bar, color);
  board.box(bar, 5, {board.hue(color).fill});
  board.text(bar.center(), board.fitting({words, in_short, ""}, bar.width - 0.5f * board.em()),
             {.color = board.hue(color).ink});
}

// A quorum's bar over the replicas that are up, and an empty outline for those that it lacks.
void draw_needed(Board& board, const Outcome& outcome, const Box& row, int needed, Color color,
                 Text name, Text short_name) {
  const int n = outcome.quorum.n;
  const int found = std::min(needed, outcome.up);
  if (found < needed)
    board.dashed_box(end_of(row, n, needed).inset_by(1), board.hue(Color::bad).text,
                     0.12f * board.em());
  if (found == 0) return;
  const Box bar = end_of(row, n, found);
  if (found == needed) return draw_bar(board, bar, color, name, short_name);
  draw_bar(board, bar, color, fill(texts::count_only, {{"count", found}, {"needed", needed}}), {});
}

void draw_survivors(Board& board, const Outcome& outcome, const Box& row) {
  const int n = outcome.quorum.n;
  draw_bar(board, part_of(row, n, 0, static_cast<float>(outcome.down)), Color::down,
           fill(texts::bar_down, {{"count", outcome.down}}), number_text(outcome.down));
  if (outcome.up == 0) return;
  draw_bar(board, end_of(row, n, outcome.up), Color::idle,
           fill(texts::bar_up, {{"count", outcome.up}}), number_text(outcome.up));
}

// A dimension line, as in a technical drawing.
void draw_span(Board& board, const Box& row) {
  const ImU32 color = board.theme().text_soft;
  const float y = row.center().y;
  board.line({{row.x, y}, {row.right(), y}}, color, 2);
  for (const float x : {row.x + 1, row.right() - 1})
    board.line({{x, y - 0.3f * row.height}, {x, y + 0.3f * row.height}}, color, 2);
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
  const auto eased = [&](const char* key, int length) {
    return board.canvas().tween(key, static_cast<float>(length));
  };
  const Box write_bar = part_of(writes, n, 0, eased("written", written));
  if (written < w) {
    const NamedValues counts = {{"count", written}, {"needed", w}};
    board.box(part_of(writes, n, 0, eased("w", w)), 5, {0, board.hue(Color::write).fill});
    draw_bar(board, write_bar, Color::write, fill(texts::count_acknowledged, counts),
             fill(texts::count_only, counts));
  } else {
    draw_bar(board, write_bar, Color::write, texts::write_quorum, texts::write);
  }
  draw_bar(board, part_of(reads, n, eased("unread", n - r), eased("r", r)), Color::read,
           texts::read_quorum, texts::read);
  draw_span(board, replicas);
  const int shared = written + r - n;
  if (shared > 0) {
    const NamedValues count = {{"count", shared}};
    const Box band = part_of(replicas, n, eased("unread", n - r), eased("shared", shared));
    draw_bar(board, {band.x, write_bar.bottom(), band.width, 1.2f * height}, Color::good,
             fill(texts::bar_shared, count), fill(texts::bar_at_least, count));
    return;
  }
  const float seam = part_of(replicas, n, static_cast<float>(written + n - r) / 2, 0).x;
  board.dashes({{seam, writes.y}, {seam, reads.bottom()}}, board.hue(Color::bad).text, 0.15f * em,
               0.25f * em, 0.35f * em);
}

}  // namespace microsims::quorum_sim
