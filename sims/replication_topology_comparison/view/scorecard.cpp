// The scorecard under the panels. Each row is a button that runs its trial, and the chosen row has a
// switch.

#include "replication_topology_comparison/narrator/trial_words.hpp"
#include "replication_topology_comparison/view/figure_panel.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::topology_scene {
namespace {

namespace texts = replication_topology_comparison_texts;
using namespace cast;

struct ScorecardPlan {
  Stretch row_pitch;
  Stretch row_gap;
  float switch_room;  // how much taller the chosen row is
  /// The conflict row's ratings are long, so on a narrow board its results get a line of their own.
  float result_line;
};
constexpr ScorecardPlan wide_scorecard{
    .row_pitch = {48, 62}, .row_gap = {3, 7}, .switch_room = 17, .result_line = 0};
constexpr ScorecardPlan narrow_scorecard{
    .row_pitch = {34, 44}, .row_gap = {2, 5}, .switch_room = 12, .result_line = 14};

// The heights of a row's heading and ratings, in ems.
struct RowLines {
  float both, ratings, leading;
};
constexpr RowLines plain_row{.both = 2.1f, .ratings = 1.1f, .leading = 0};
constexpr RowLines chosen_row{.both = 2.7f, .ratings = 1.15f, .leading = 0.2f};

const Control& switch_of(const Model& model, TrialKind row) {
  return *model.controls().find(texts::switch_of(row).id);
}

std::size_t position_of(const Control& control) {
  std::size_t position = 0;
  while (control.options[position].id != control.chosen()) ++position;
  return position;
}

// Draws it at the right end of the heading's line, and returns its left edge. Its targets are as tall
// as the row.
float draw_row_switch(Board& board, TrialKind kind, const Box& row, Box line) {
  const Control& control = switch_of(board.model(), kind);
  const std::size_t chosen = position_of(control);
  const std::size_t count = std::max(texts::switch_of(kind).positions, chosen + 1);
  const Theme& theme = board.theme();
  const auto width_of = [&](std::size_t i) {
    return board.measure(control.options[i].label).x + board.pick(1.4f, 1.f) * board.em();
  };
  float width = 0;
  for (std::size_t i = 0; i < count; ++i) width += width_of(i);
  Box track = cut_right(line, width);
  board.box(track, track.height, {theme.region, theme.text, 1.5f});
  for (std::size_t i = 0; i < count; ++i) {
    const auto& [id, label] = control.options[i];
    const Box part = cut_left(track, width_of(i));
    const bool is_on = i == chosen;
    std::string name = labeled(control.label, label);
    if (is_on) name = fill(texts::switch_selected, {{"name", name}});
    const touch::Feedback feedback = touch::tap(
        board.canvas(), board.model(), board.to_canvas(Box{part.x, row.y, part.width, row.height}),
        {{control.id, Value{id}}, name});
    if (is_on || feedback.is_hovered)
      board.box(part.inset_by(1), part.height, {is_on ? theme.text : theme.board});
    board.text(part.center(), label, {.color = is_on ? theme.region : theme.text});
  }
  return line.right();
}

// A row that has no switch on screen names its position, which its results depend on.
std::string heading_of(const ReplicationTopologyComparison& model, TrialKind kind) {
  const Text label = texts::scores[static_cast<std::size_t>(kind)].label;
  const Control& control = switch_of(model, kind);
  const std::size_t position = position_of(control);
  if (position == 0 && !model.has_tested(kind)) return label;
  return labeled(label, control.options[position].label);
}

// Returns its left edge.
float draw_test_cue(Board& board, const Anchor& at, Text label) {
  const Box word = draw_text(board, at, label, Color::read);
  const Pen::Scope placed = board.place(word.left_middle(), board.em() / 20);
  board.polygon({{-17, -6}, {-6, 0}, {-17, 6}}, {board.hue(Color::read).text});
  return word.x - board.em();
}

// Red is for a result that is itself the damage.
void draw_cell_result(Board& board, const Box& cell, TrialKind kind, const TrialResult& result) {
  const auto [in_full, in_short] = topology_sim::cell_text(kind, result);
  const bool is_stalled =
      result.has_waited_for_failover && kind != TrialKind::reads && !result.is_after_crash;
  const bool is_bad = kind == TrialKind::conflicts ? result.missing > 0 : is_stalled;
  Type type{.color = board.theme().text, .align = Align::left, .is_bold = false};
  if (is_bad || result.is_blocked()) type.color = board.hue(Color::bad).text;
  const char* mark = result.contradicts_rating ? "*" : "";
  const std::string words = board.fitting({in_full + mark, in_short + mark, ""}, cell.width, type);
  board.text(cell.left_middle(), words, type);
}

void draw_cells(Board& board, const ReplicationTopologyComparison& model, const PanelPlan& panels,
                TrialKind kind, const Box& row, const Box& ratings, float result_line) {
  const std::optional<TrialResults>& results = model.results(kind);
  const auto& rating_words = texts::scores[static_cast<std::size_t>(kind)].ratings;
  const float gap = board.pick(0.4f, 0.2f) * board.em();
  const float spacing = board.em() / 4;
  std::array<float, 3> widths{};  // the least that each cell needs on the ratings' line
  float needed = 0;               // by the cells that have yet to be drawn
  for (std::size_t i = 0; i < widths.size(); ++i) {
    widths[i] = board.measure(rating_words[i]).x + spacing;
    if (results && result_line == 0) {
      const std::string shortest = topology_sim::cell_text(kind, (*results)[i]).in_short + "*";
      widths[i] += gap + board.measure(shortest, {.is_bold = false}).x;
    }
    needed += widths[i];
  }
  // A cell leaves its column's edge rather than lose its result.
  float free_from = row.x;
  for (const Topology topology : all_topologies) {
    const auto i = static_cast<std::size_t>(topology);
    const Box column = third_of(row, topology, panels.gap);
    if (model.is_in_drill(kind)) {
      const Box cell{column.x + panels.margin, ratings.y, column.width, ratings.height};
      draw_cell_result(board, cell, kind, (*results)[i]);
      continue;
    }
    const float start =
        std::max(free_from, std::min(column.x + panels.margin, row.right() - needed));
    const Box rating = board.text(right_of(box_around({start, ratings.center().y}), 0),
                                  rating_words[i], {.align = Align::left});
    free_from = start + widths[i];
    needed -= widths[i];
    if (!results) continue;
    const float x = result_line > 0 ? rating.x : rating.right() + gap;
    const float end = std::min(std::max(column.right(), free_from), row.right() - needed) - 1;
    draw_cell_result(board, {x, ratings.y + result_line, end - x, ratings.height}, kind,
                     (*results)[i]);
  }
}

void draw_score_row(Board& board, const ReplicationTopologyComparison& model,
                    const PanelPlan& panels, TrialKind kind, const Box& row, float result_line) {
  const bool is_chosen = model.trial() && model.trial()->kind == kind;
  const texts::Score& score = texts::scores[static_cast<std::size_t>(kind)];
  const Theme& theme = board.theme();
  const float em = board.em();
  const touch::Action test = board.action_for({trial_button(kind), {}});
  const ImU32 accent = board.hue(Color::read).text;
  const float corner = 0.5f * em;

  const RowLines& lines = is_chosen ? chosen_row : plain_row;
  const float leading = board.stretch({0, 0.2f}) + lines.leading;
  Box line = Box::around(Point{row.center()} - Point{0, result_line / 2},
                         row.width - 2 * panels.margin, (lines.both + leading) * em);
  const Box ratings = cut_bottom(line, lines.ratings * em);
  cut_bottom(line, leading * em);
  Box button = row;
  if (is_chosen) {
    board.box(row, corner, {mixed(theme.region, accent, 0.1f), accent, 0.12f * em});
    button.width = draw_row_switch(board, kind, row, line.inset_by(0.05f * em)) - row.x;
  }
  const bool is_hovered =
      touch::tap(board.canvas(), board.model(), board.to_canvas(button), test).is_hovered;
  float heading_end = button.right();
  if (!is_chosen) {
    board.box(row, corner, {is_hovered ? theme.board : 0, is_hovered ? accent : theme.rail, 1.2f});
    if (board.offers(test.command))
      heading_end = draw_test_cue(board, inside(line, Side::right, 0),
                                  model.contradicts_rating(kind) ? texts::test_why : texts::test);
  }
  const std::string heading = is_chosen ? std::string{score.label} : heading_of(model, kind);
  draw_note(board, line.left_middle(),
            board.fitting({heading, score.label, ""}, heading_end - line.x, {.is_bold = false}),
            Align::left);
  draw_cells(board, model, panels, kind, row, ratings, result_line);
}

}  // namespace

void draw_scorecard(Board& board, const ReplicationTopologyComparison& model,
                    const PanelPlan& panels, Box& area) {
  const ScorecardPlan& plan = board.pick(wide_scorecard, narrow_scorecard);
  const float pitch = board.stretch(plan.row_pitch);
  constexpr auto rows = static_cast<float>(all_trials.size());
  const auto& trial = model.trial();
  const bool has_long_row =
      model.has_tested(TrialKind::conflicts) || model.results(TrialKind::conflicts);
  const float long_row_line = has_long_row ? plan.result_line : 0;
  Box rest = cut_bottom(area, rows * pitch + plan.switch_room + long_row_line);
  for (const TrialKind kind : all_trials) {
    const bool is_chosen = trial && trial->kind == kind;
    const float result_line = kind == TrialKind::conflicts ? long_row_line : 0;
    float height = pitch + result_line;
    if (is_chosen) height += plan.switch_room;
    if (!trial) height += plan.switch_room / rows;
    Box row = cut_top(rest, height);
    cut_top(row, board.stretch(plan.row_gap));
    draw_score_row(board, model, panels, kind, row, result_line);
  }
}

}  // namespace microsims::topology_scene
