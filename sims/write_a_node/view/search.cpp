// The progress of a search, and the goals of a program that passed it.

#include <algorithm>
#include <span>

#include "write_a_node/narrator/report.hpp"
#include "write_a_node/view/view.hpp"

namespace microsims::write_a_node_sim {
namespace {

using namespace cast;

constexpr std::size_t goals_per_set = 3;

// The columns are cut from the right: each set of goals, and then the measurements.
void draw_goal_table(Board& board, const Box& box, const WriteANode& model) {
  const Canvas& canvas = board.canvas();
  std::span<const Goal> goals = model.solved()->goals;
  // With room for only one set of goals, show the first, unless only the second is met.
  if (box.width < 400) {
    const bool meets_first = goals[0].met() && goals[1].met() && goals[2].met();
    goals = model.solved()->meets_goals() && !meets_first ? goals.last(goals_per_set)
                                                          : goals.first(goals_per_set);
  }
  board.box(box, 10, {board.theme().board});
  Box table = box.inset_by(8);
  const std::size_t sets = goals.size() / goals_per_set;
  const float width = std::min(110.f, 0.6f * table.width / static_cast<float>(sets + 1)),
              pitch = table.height / (goals_per_set + 1);
  const auto draw_cell = [&](Box& column, std::string_view words, TextSize size, ImU32 color) {
    const Box cell = cut_top(column, pitch);
    canvas.text(cell.left_middle(), words, {size, color, Align::left, cell.width - 2});
    return cell;
  };
  const ImU32 muted = board.theme().text_soft;
  for (std::size_t set = sets; set-- > 0;) {
    Box column = cut_right(table, width - board.em());
    cut_right(table, 1.3f * board.em());
    draw_cell(column,
              set > 0    ? texts::goal_or
              : sets > 1 ? texts::goal_first
                         : texts::goal,
              TextSize::small, muted);
    for (const Goal& goal : goals.subspan(set * goals_per_set, goals_per_set)) {
      const Color color = goal.met() ? Color::good : Color::bad;
      const Box cell =
          draw_cell(column, fill(texts::goal_below, {{"below", goal.text_of(goal.below)}}),
                    TextSize::small, board.hue(color).text);
      draw_badge(board, verdict_icon(color), left_of(cell, 0.2f), 0.55f * board.em(), color);
    }
  }
  Box values = cut_right(table, 0.7f * width);
  draw_cell(values, texts::goal_yours, TextSize::small, muted);
  draw_cell(table,
            fill(texts::goals_measured, {{"nodes", demands_of(model.setup().challenge).nodes}}),
            TextSize::small, muted);
  for (const Goal& goal : goals.first(goals_per_set)) {
    draw_cell(table, goal.label, TextSize::small, 0);
    draw_cell(values, goal.text_of(goal.value), TextSize::strong, 0);
  }
}

}  // namespace

void draw_goals(Board& board, const Box& box, const WriteANode& model) {
  Box rest = box;
  const std::string heading = fill(texts::no_bug_found, {{"runs", model.solved()->runs}});
  draw_text(board, cut_top(rest, 2.3f * board.em()).center(), heading, Color::good,
            board.shrunk_to_fit(heading, box.width, {Size::subhead}));
  const Box table = cut_top(rest, std::min(128.f, rest.height));
  draw_goal_table(board, table, model);
  if (!draw_note_if_room(board, table, search_coverage(model)))
    draw_note_if_room(board, table, texts::not_a_proof);
}

void draw_progress(Board& board, const Box& box, std::string_view words, double share,
                   Color color) {
  const Box title = board.text(inside(box, Side::above, 2), words, {.width = box.width});
  draw_meter(board, below(title, 1), 0.85f * box.width, static_cast<float>(share), color, "", "");
}

void draw_search(Board& board, const Box& box, const Search& search) {
  const double share = static_cast<double>(search.tried()) / search.planned();
  if (search.is_shrinking()) return draw_progress(board, box, texts::shrinking, share, Color::bad);
  draw_progress(board, box,
                fill(texts::runs_tried, {{"tried", search.tried()}, {"all", search.planned()}}),
                share, Color::read);
}

}  // namespace microsims::write_a_node_sim
