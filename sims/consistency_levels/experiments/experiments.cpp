#include "consistency_levels/experiments/experiments.hpp"

#include <algorithm>
#include <cmath>

#include "consistency_levels/experiments/history.hpp"
#include "consistency_levels/text_lists.hpp"
#include "stage/draw/shapes.hpp"
#include "stage/model/words.hpp"

namespace microsims::consistency_experiments {
namespace {

namespace t = consistency_levels_texts;

constexpr float rung_height = 20;

// Lists each level, strongest first, with whether the history satisfies it.
void draw_ladder(const Canvas& canvas, const Box& box, const CheckedHistory& judged, int columns) {
  const Theme& theme = canvas.theme();
  const int rows = (static_cast<int>(rung_count) + columns - 1) / columns;
  const float pitch = box.height / static_cast<float>(rows);
  const float width = box.width / static_cast<float>(columns);
  const bool has_read = judged.has_read();
  for (std::size_t level = 0; level < rung_count; ++level) {
    const auto i = static_cast<int>(level);
    const Box row{box.x + width * static_cast<float>(i / rows),
                  box.y + pitch * static_cast<float>(i % rows), width, pitch};
    const float y = row.center().y;
    const bool holds = judged.is(level);
    if (!has_read) {
      canvas.disc({row.x + 8, y}, 2.5f, theme.line);
    } else if (holds) {
      draw_check_mark(canvas, {row.x + 8, y}, 5.5f, theme.green.text);
    } else {
      draw_cross(canvas, {row.x + 8, y}, 4.5f, theme.red.text);
    }
    canvas.text({row.x + 24, y}, rungs[level].name,
                {.size = TextSize::body,
                 .color = !has_read ? theme.text_soft
                          : holds   ? theme.text
                                    : theme.red.text,
                 .max_width = width - 28});
    if (!holds && canvas.is_hovered(row))
      canvas.tooltip(judged.why_not(level, judged.what_breaks(level)));
  }
}

// Dragging an operation moves it in time. Clicking the selected read changes the value it returns.
void drag_operations(Canvas& canvas, const HistoryRows& rows, const ConsistencyLevels& model) {
  static int held = -1;       // the operation being dragged
  static float grip = 0;      // where the pointer grabbed it
  static bool still = false;  // it was already selected and hasn't moved
  // A pass that only collects text has no pointer, and it must not end a drag.
  const bool has_pointer = canvas.pointer().x != 0 || canvas.pointer().y != 0;
  const History& history = model.draft().history;
  for (int i = 0; i < static_cast<int>(history.size()); ++i) {
    const auto place = static_cast<std::size_t>(i);
    const Interaction touch = canvas.touch(phrase({"operation ", i}), rows.bar(place));
    const float x = canvas.pointer().x - rows.bar(place).x;
    if (!touch.held) {
      if (held == i && has_pointer) held = -1;
    } else if (held != i) {
      held = i;
      grip = x;
      still = i == model.chosen();
      if (!still) canvas.set("operation", i + 1.);
    } else if (i == model.chosen()) {
      const Range room = model.controls().find("begins")->range();
      const auto call = static_cast<double>(history[place].call);
      const double wanted =
          std::clamp(std::round(call + rows.time_of(x - grip)), room.min, room.max);
      if (wanted != call) canvas.set("begins", wanted);
      still = still && wanted == call;
    }
    if (!touch.clicked || !still || history[place].kind == Operation::write) continue;
    const Control& reads = *model.controls().find("reads");
    canvas.set("reads", history[place].value < reads.range().max ? history[place].value + 1. : 0.);
  }
}

}  // namespace

void draw_cost(const Canvas& canvas, const Box& box, const ConsistencyLevels& model) {
  const Theme& theme = canvas.theme();
  // Only Strong depends on the node, so it gets a second row for the farthest one.
  constexpr NodeId near_node = 0, far_node = 2;
  std::vector<ConsistencyLevels::Cost> costs = model.costs(near_node);
  costs.push_back(model.costs(far_node).back());
  canvas.answer().lines = {t::cost_finding, t::cost_method};
  double slowest = 1;
  for (const auto& cost : costs) slowest = std::max({slowest, cost.write_ms, cost.read_ms});
  const bool is_narrow = box.width < phone_width;
  const float names = is_narrow ? 98 : 120, verdicts = is_narrow ? 62 : 130,
              number = is_narrow ? 54 : 56;
  const float column = (box.width - names - verdicts) / 2, left = box.x + names;
  const float pitch = box.height / static_cast<float>(costs.size() + 1);
  float y = box.y + pitch / 2;
  canvas.muted_text({left, y}, is_narrow ? t::write : t::write_latency, Align::left, column - 4);
  canvas.muted_text({left + column, y}, is_narrow ? t::read : t::read_latency, Align::left,
                    column - 4);
  canvas.muted_text({left + 2 * column, y}, t::during_cut, Align::left, verdicts);
  for (const auto& cost : costs) {
    y += pitch;
    canvas.rounded({box.x, y - pitch / 2, box.width, 1}, theme.track, 0);
    const bool names_node = &cost >= &costs[costs.size() - 2];
    canvas.text({box.x, y}, cost.level, {.size = TextSize::small_strong, .max_width = names - 4});
    if (names_node) {
      const NodeId node = &cost == &costs.back() ? far_node : near_node;
      const float indent = canvas.text_width(cost.level, TextSize::small_strong) + 5;
      canvas.muted_text({box.x + indent, y}, node_name(static_cast<int>(node)), Align::left,
                        std::max(1.f, names - indent - 4));
    }
    const auto draw_bar = [&](float x, double ms, const Hue& hue) {
      const float width = std::max(2.f, (column - number - 6) * static_cast<float>(ms / slowest));
      const float height = std::min(16.f, 0.65f * pitch);
      canvas.rounded({x, y - height / 2, width, height}, hue.fill, 1);
      canvas.text({x + width + 6, y}, ms_text(ms), {.size = TextSize::small});
    };
    draw_bar(left, cost.write_ms, theme.orange);
    draw_bar(left + column, cost.read_ms, theme.blue);
    canvas.text({left + 2 * column, y}, cost.is_available ? t::answers : t::would_wait,
                {TextSize::small_strong, cost.is_available ? theme.green.text : theme.red.text,
                 Align::left, verdicts});
  }
}

void explain_guarantees(const Canvas& canvas, const Box&, const ConsistencyLevels&) {
  auto& [lines, table] = canvas.answer();
  lines = {t::ladder_finding};
  table = {{{t::column_guarantee}, {t::column_meaning}, {t::column_levels}}};
  constexpr Named offered[] = {
      {"session", t::session}, {"causal", t::causal}, {"strong", t::strong}};
  for (const auto& [level, name, meaning] : guarantees) {
    std::vector<std::string> providers;
    for (const Named& service : offered) {
      if (rungs[level].promised_by.find(service.id) != std::string_view::npos)
        providers.push_back(service.label);
    }
    table.push_back({{name}, {meaning}, {list_of(providers), Tone::good}});
  }
}

void draw_draft(Canvas& canvas, const Box& box, const ConsistencyLevels& model) {
  const CheckedHistory& draft = model.draft();
  canvas.answer().lines = {ConsistencyLevels::verdict(draft), model.draft_words()};
  if (!canvas.for_print()) canvas.answer().lines.emplace_back(t::drag);
  // The list of levels is beside the history, or below it.
  const bool narrow = box.width < phone_width;
  const Box rows = narrow ? Box{box.x, box.y, box.width, 90}
                          : Box{box.x, box.center().y - 66, box.width - 210, 132};
  const Box ladder = narrow ? Box{box.x, rows.bottom() + 6, box.width, 5 * rung_height}
                            : Box{box.right() - 186, box.y, 186, box.height};
  const HistoryRows history(canvas, rows, draft.history);
  history.draw(canvas, draft.places, model.chosen());
  if (!narrow) canvas.muted_text({rows.right(), rows.bottom() + 12}, t::time_axis, Align::right);
  draw_ladder(canvas, ladder, draft, narrow ? 2 : 1);
  drag_operations(canvas, history, model);
}

// One row per guarantee. On a phone, the visitors' runs get their own heading above the home team's.
void draw_baseball(const Canvas& canvas, const Box& box, const ConsistencyLevels&) {
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {t::baseball_finding, t::baseball_words};
  constexpr std::size_t scores = 18, each = 6, readers = 6;
  const float names = 122, cell = (box.width - names) / scores;
  const bool narrow = cell < 28;
  const float pitch = box.height / (readers + (narrow ? 2 : 1));
  const float top = box.bottom() - pitch * readers;
  const TextStyle soft{.size = TextSize::small, .color = theme.text_soft, .align = Align::center};
  canvas.muted_text({box.x, top - pitch / 2}, narrow ? t::home : t::score_axis, Align::left,
                    names - 6);
  for (std::size_t score = 0; score < scores; ++score) {
    const std::size_t visitors = score / each, home = score % each;
    const float left = box.x + names + cell * static_cast<float>(score);
    const std::string name = phrase({visitors, "–", home});
    canvas.text({left + cell / 2, top - pitch / 2}, narrow ? phrase({home}) : name, soft);
    if (narrow && home == 0) {
      canvas.muted_text({left + cell * each / 2, top - 1.5f * pitch},
                        fill(t::visitors, {{"score", visitors}}), Align::center, cell * each - 2);
    }
    for (std::size_t reader = 0; reader < readers; ++reader) {
      const Box place{left, top + pitch * static_cast<float>(reader), cell, pitch};
      const int times = ConsistencyLevels::scores(reader)[score];
      canvas.rounded(place.inset_by(1.5f), times > 0 ? theme.blue.fill : theme.track, 3);
      if (canvas.is_hovered(place))
        canvas.tooltip(fill(t::told, {{"score", name}, {"times", times}}));
    }
  }
  for (std::size_t reader = 0; reader < readers; ++reader) {
    canvas.text({box.x, top + pitch * (static_cast<float>(reader) + 0.5f)}, t::readers[reader],
                {.size = TextSize::small, .max_width = names - 6});
  }
}

}  // namespace microsims::consistency_experiments
