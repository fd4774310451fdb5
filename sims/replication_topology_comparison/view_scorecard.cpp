// The scorecard under the panels. Each row is a button that runs its trial, and the chosen row has a
// switch.

#include "replication_topology_comparison/view_figure_panel.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::topology_scene {
namespace {

namespace texts = replication_topology_comparison_texts;
using namespace cast;

struct ScorecardPlan {
  Stretch row_pitch;
  Stretch row_gap;
  float switch_room;  // how much taller the chosen row is
};
constexpr ScorecardPlan wide_scorecard{.row_pitch = {48, 62}, .row_gap = {3, 7}, .switch_room = 17};
constexpr ScorecardPlan narrow_scorecard{
    .row_pitch = {35, 45}, .row_gap = {2, 5}, .switch_room = 12};

// Draws it at the right end of the heading's line, and returns its left edge. Its two targets are as
// tall as the row.
[[gnu::noinline]] float draw_row_switch(Board& board, const TrialSetup& setup, const Box& row,
                                        Box line) {
  const texts::RowSwitch& control = texts::switch_of(setup.kind);
  const Theme& theme = board.theme();
  const auto width_of = [&](std::size_t i) {
    return board.measure(control.positions[i].label).x + board.pick(1.4f, 1.f) * board.em();
  };
  Box track = cut_right(line, width_of(0) + width_of(1));
  board.box(track, track.height, {theme.region, theme.text, 1.5f});
  for (const std::size_t i : {0U, 1U}) {
    const auto& [id, label] = control.positions[i];
    const Box half = cut_left(track, width_of(i));
    const bool is_on = i == static_cast<std::size_t>(setup.position);
    std::string name = labeled(control.label, label);
    if (is_on) name = fill(texts::switch_selected, {{"name", name}});
    const touch::Feedback feedback = touch::tap(
        board.canvas(), board.model(), board.to_canvas(Box{half.x, row.y, half.width, row.height}),
        {{control.id, Value{id}}, name});
    if (is_on || feedback.is_hovered)
      board.box(half.inset_by(1), half.height, {is_on ? theme.text : theme.board});
    board.text(half.center(), label, {.color = is_on ? theme.region : theme.text});
  }
  return line.right();
}

void draw_test_cue(Board& board, const Command& test, const Anchor& at) {
  const Box word = draw_text(board, at, texts::test, Color::read);
  board.invite(test, word);
  const Pen::Scope placed = board.place(word.left_middle(), board.em() / 20);
  board.polygon({{-17, -6}, {-6, 0}, {-17, 6}}, {board.hue(Color::read).text});
}

void draw_score_row(Board& board, const PanelPlan& panels, TrialKind kind, const Box& row,
                    const TrialSetup* chosen) {
  const texts::Score& score = texts::scores[static_cast<std::size_t>(kind)];
  const Theme& theme = board.theme();
  const float em = board.em();
  const touch::Action test = board.action_for({trial_button(kind), {}});
  const ImU32 accent = board.hue(Color::read).text;
  const float corner = 0.5f * em;

  const float leading = board.stretch({0, 0.2f}) + (chosen ? 0.2f : 0);
  Box line = Box::around(row.center(), row.width - 2 * panels.margin,
                         ((chosen ? 2.7f : 2.1f) + leading) * em);
  const Box ratings = cut_bottom(line, (chosen ? 1.15f : 1.1f) * em);
  cut_bottom(line, leading * em);
  Box button = row;
  if (chosen) {
    board.box(row, corner, {mixed(theme.region, accent, 0.1f), accent, 0.12f * em});
    button.width = draw_row_switch(board, *chosen, row, line.inset_by(0.05f * em)) - row.x;
  }
  const bool is_hovered =
      touch::tap(board.canvas(), board.model(), board.to_canvas(button), test).is_hovered;
  if (!chosen) {
    board.box(row, corner, {is_hovered ? theme.board : 0, is_hovered ? accent : theme.rail, 1.2f});
    if (board.offers(test.command))
      draw_test_cue(board, test.command,
                    inside(board.pick(row.middle(line.width), line), Side::right, 0));
  }
  draw_note(board, line.left_middle(),
            board.fitting({score.label, ""}, button.right() - line.x, {.is_bold = false}),
            Align::left);
  float free_from = row.x;  // a long rating pushes the next one aside
  for (const Topology topology : all_topologies) {
    const float column = third_of(row, topology, panels.gap).x + panels.margin;
    const Point start{std::max(column, free_from), ratings.center().y};
    const Box rating =
        board.text(right_of(box_around(start), 0),
                   score.ratings[static_cast<std::size_t>(topology)], {.align = Align::left});
    free_from = rating.right() + em / 4;
  }
}

}  // namespace

void draw_scorecard(Board& board, const ReplicationTopologyComparison& model,
                    const PanelPlan& panels, Box& area) {
  const ScorecardPlan& plan = board.pick(wide_scorecard, narrow_scorecard);
  const float pitch = board.stretch(plan.row_pitch);
  constexpr auto rows = static_cast<float>(all_trials.size());
  const auto& trial = model.trial();
  Box rest = cut_bottom(area, rows * pitch + plan.switch_room);
  for (const TrialKind kind : all_trials) {
    const bool is_chosen = trial && trial->setup.kind == kind;
    float height = pitch;
    if (is_chosen) height += plan.switch_room;
    if (!trial) height += plan.switch_room / rows;
    Box row = cut_top(rest, height);
    cut_top(row, board.stretch(plan.row_gap));
    draw_score_row(board, panels, kind, row, is_chosen ? &trial->setup : nullptr);
  }
}

}  // namespace microsims::topology_scene
