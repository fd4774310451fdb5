// The scorecard, whose rows are buttons that run their tests, and the switch of the test on screen.

#include "replication_topology_comparison/view/figure.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::topology_scene {
namespace {

using namespace cast;

// A band with the row's name, above the three ratings.
void draw_score_row(Board& board, const ReplicationTopologyComparison& model, TrialKind kind,
                    const Box& row) {
  const texts::Score& score = texts::scores[static_cast<std::size_t>(kind)];
  const Theme& theme = board.theme();
  const float em = board.em();
  const ImU32 accent = board.hue(Color::read).text;
  const touch::Action test = board.action_for({trial_button(kind), {}});
  const bool is_hovered = touch::tap(board.canvas(), model, board.to_canvas(row), test).is_hovered;
  const bool is_chosen = model.trial() == kind;
  Box ratings = row;
  const Box band = cut_top(ratings, std::max(1.05f * em, 0.46f * row.height));
  const ImU32 tint = mixed(theme.region, accent, 0.13f);
  board.box(band, 0.4f * em, {is_chosen || is_hovered ? tint : theme.board});
  if (is_chosen)
    board.box({row.x, row.y, row.width, row.height - 0.08f * em}, 0.4f * em,
              {0, accent, 0.11f * em});

  const Point start = Point{band.left_middle()} + Point{1.5f * em, 0};
  board.text(start, score.label, {.color = accent, .align = Align::left});
  for (const Topology topology : all_topologies) {
    const Text rating = score.ratings[static_cast<int>(topology)];
    const Box cell = third_of(ratings, topology, board.pick(14.f, 4.f));
    board.text(board.box_at(cell.center(), board.measure(rating)).center(), rating);
  }
  if (!board.offers(test.command)) return;
  const Pen::Scope placed = board.place(start, em / 20);
  board.polygon({{-18, -6.5f}, {-6, 0}, {-18, 6.5f}}, {accent});
}

// Its targets are as tall as the strip.
void draw_segments(Board& board, const Control& control, const Box& strip) {
  const Theme& theme = board.theme();
  const float em = board.em();
  const auto width_of = [&](const Option& option) {
    return board.measure(option.label).x + 1.2f * em;
  };
  float width = 0;
  for (const Option& option : control.options) width += width_of(option);
  const float label_width = board.measure(control.label, {.is_bold = false}).x + 0.5f * em;
  const bool has_label = width + label_width <= strip.width;
  const Point shift{has_label ? label_width / 2 : 0, 0};
  Box track = Box::around(shift + strip.center(), width, 1.6f * em);
  if (has_label) draw_note(board, left_of(track, 0.5f), control.label, Align::right);
  board.box(track, track.height, {theme.region, theme.text, 1.5f});
  for (const Option& option : control.options) {
    const Box part = cut_left(track, width_of(option));
    const bool is_on = option.id == control.chosen();
    std::string name = labeled(control.label, option.label);
    if (is_on) name = fill(texts::switch_selected, {{"name", name}});
    const Box target = board.to_canvas(Box{part.x, strip.y, part.width, strip.height});
    const touch::Feedback feedback =
        touch::tap(board.canvas(), board.model(), target, {{control.id, Value{option.id}}, name});
    if (is_on || feedback.is_hovered)
      board.box(part.inset_by(1), part.height, {is_on ? theme.text : theme.board});
    board.text(part.center(), option.label, {.color = is_on ? theme.region : theme.text});
  }
}

}  // namespace

void draw_scorecard(Board& board, const ReplicationTopologyComparison& model, Box& area) {
  const float pitch = board.stretch(board.pick(Stretch{45, 62}, Stretch{34, 50}));
  Box rest = cut_bottom(area, pitch * static_cast<float>(all_trials.size()));
  for (const TrialKind kind : all_trials) draw_score_row(board, model, kind, cut_top(rest, pitch));
}

// The strip is always there, so that no node moves when a test starts.
void draw_trial_switch(Board& board, const ReplicationTopologyComparison& model, Box& area) {
  const Box strip = cut_bottom(area, board.stretch(board.pick(Stretch{34, 48}, Stretch{30, 38})));
  if (const std::optional<TrialKind>& trial = model.trial()) {
    draw_segments(board, model.switch_of(*trial), strip);
  } else if (model.rules().replication != Replication::asynchronous &&
             board.offers({"replication", {}})) {
    // The mode outlasts the test in which it was chosen.
    draw_segments(board, *model.controls().find("replication"), strip);
  } else if (board.offers({trial_button(TrialKind::latency), {}})) {
    draw_text(board, strip.center(), texts::choose_row, Color::read, {.is_bold = false});
  }
}

}  // namespace microsims::topology_scene
