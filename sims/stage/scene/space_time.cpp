#include "stage/scene/space_time.hpp"

#include <algorithm>

#include "stage/draw/shapes.hpp"
#include "stage/model/words.hpp"
#include "stage/scene/learner_moves.hpp"
#include "stage/scene/outages.hpp"
#include "stage/scene/space_time_labels.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {
namespace {

using MoveSpan = std::span<const Mark* const>;

// A model with too many nodes to follow puts them all on one lane, and records no messages.
bool has_merged_lanes(const Model& model) {
  const std::vector<Lane> lanes = model.lanes();
  return lanes.size() == 1 && lanes.front().name != node_name(0);
}

// Stands in for the diagram when there are no messages, with the latest events if there are any.
void draw_latest_events(const Canvas& canvas, const Session& session, const Box& box) {
  const Box column = box.middle(560, 12);
  float y = box.y + box.height * 0.16f;
  const Text reason = has_merged_lanes(session.model()) ? stage_texts::too_many_nodes
                                                        : stage_texts::no_messages_yet;
  y += 14 + canvas.paragraph({column.center().x, y}, column.width, reason,
                             {TextSize::medium_strong, 0, Align::center});
  const Record& record = session.timeline().record();
  std::vector<std::string> events;
  float room = box.bottom() - y;
  for (std::size_t i = record.marks().size(); i-- > 0 && events.size() < 5;) {
    const Mark& mark = record.marks()[i];
    if (mark.at > session.timeline().now()) continue;
    std::string words =
        labeled(time_text(record, mark.at), mark.command ? move_name(session, mark) : mark.words);
    room -=
        8 + canvas.line_height(TextSize::small) *
                static_cast<float>(canvas.wrap_lines(words, column.width, TextSize::small).size());
    if (room < 8) break;
    events.insert(events.begin(), std::move(words));
    // Anything earlier may be from before the model started over.
    if (mark.command && session.model().record().last_hidden_message() > 0) break;
  }
  for (const std::string& words : events) {
    y += 8 + canvas.paragraph({column.center().x, y}, column.width, words,
                              {TextSize::small, canvas.theme().text_soft, Align::center});
  }
}

// Lists as many of the last moves as fit in `width`, and at least one.
std::string last_move_names(const Canvas& canvas, const Session& session, MoveSpan moves,
                            float width) {
  std::string names = move_name(session, *moves.back());
  for (std::size_t i = moves.size() - 1; i-- > 0;) {
    std::string longer = phrase({move_name(session, *moves[i]), " · ", names});
    if (canvas.text_width(longer, TextSize::small) > width) break;
    names = std::move(longer);
  }
  return names;
}

std::string diagram_heading(const Canvas& canvas, const Session& session, const SpaceTime& view) {
  if (!view.left_out.empty()) return view.left_out;
  if (view.window.moves.empty()) return stage_texts::space_time;
  const float room =
      view.heading.width -
      canvas.text_width(fill(stage_texts::latest_moves, {{"moves", ""}}), TextSize::small);
  std::string names = last_move_names(canvas, session, view.window.moves, room);
  if (canvas.text_width(names, TextSize::small) > room) return names;
  return fill(stage_texts::latest_moves, {{"moves", names}});
}

// Marks the moves of one instant with a vertical line, and names those that fit before `right`.
// Returns where the room for earlier names ends.
float draw_instant(const Canvas& canvas, const Session& session, const SpaceTime& view,
                   MoveSpan moves, float right) {
  std::vector<const Mark*> faults;
  for (const Mark* move : moves) {
    if (is_fault_move(*move) || move->kind == MarkKind::heal) faults.push_back(move);
  }
  const bool has_fault = std::any_of(faults.begin(), faults.end(),
                                     [](const Mark* move) { return is_fault_move(*move); });
  const ImU32 color = has_fault ? canvas.theme().red.text : canvas.theme().text_soft;
  const float x = view.x(moves.front()->at);
  // Arrows show what the other moves did, but a cut may leave no other trace.
  const std::string names =
      last_move_names(canvas, session, has_fault ? MoveSpan{faults} : moves,
                      has_fault ? std::max(right - x, view.plot.width / 2) : right - x);
  const float width = canvas.text_width(names, TextSize::small);
  const float left = std::min(x - 2, right - width);
  // A name that starts far to the left would seem to belong to an earlier move.
  const bool may_shift = has_fault || moves.back() == view.window.moves.back();
  const bool fits = left >= view.heading.x && x <= right && (may_shift || x - left < 40);
  if (fits || has_fault) {
    draw_dashes(canvas, LineSegment{{x, view.plot.y}, {x, view.plot.bottom()}}, faded(color, 0.5f),
                1, 3);
  }
  if (!fits) return right;
  canvas.text({left, view.moves_y}, names, {TextSize::small, color});
  return left - 14;
}

// An idle model's clock stands still, so several moves can share an instant.
void draw_learner_moves(const Canvas& canvas, const Session& session, const SpaceTime& view) {
  MoveSpan moves = view.window.moves;
  float right = view.plot.right();
  while (!moves.empty() && moves.back()->at >= view.window.from) {
    std::size_t first = moves.size() - 1;
    while (first > 0 && moves[first - 1]->at == moves.back()->at) --first;
    right = draw_instant(canvas, session, view, moves.subspan(first), right);
    moves = moves.first(first);
  }
}

void draw_time_axis(const Canvas& canvas, const Record& record, const SpaceTime& view) {
  for (std::size_t i = 0; i < view.scales.size(); i += 2) {
    for (const Tick& tick : time_axis_ticks(record, view.scales[i])) {
      const Box label = Box::around({tick.x, view.axis_y},
                                    canvas.text_width(tick.words, TextSize::small) + 12, 8);
      if (label.right() > view.plot.right() + 10 || !canvas.is_free(label)) continue;
      canvas.rounded({tick.x, view.plot.bottom(), 1, 4}, canvas.theme().line, 0);
      canvas.muted_text(label.center(), tick.words, Align::center);
    }
  }
}

// Two slashes on a lane stand for time that the axis skips.
void draw_axis_breaks(const Canvas& canvas, const SpaceTime& view, float y) {
  for (std::size_t i = 1; i < view.scales.size(); i += 2) {
    const float middle = view.scales[i].left + view.scales[i].width / 2;
    canvas.rounded(Box::around({middle, y}, 6, 4), canvas.theme().region, 0);
    for (const float x : {middle - 3, middle + 3})
      canvas.draw_list().AddLine({x - 2, y + 5}, {x + 2, y - 5}, canvas.theme().line, 1.5f);
  }
}

void draw_outage(const Canvas& canvas, const SpaceTime& view, const LaneOutage& outage, float y,
                 Text label) {
  constexpr float min_width = 12;  // a crash and a restart can be at the same instant
  const Theme& theme = canvas.theme();
  const Milliseconds end = outage.to.value_or(view.window.to);
  if (end < view.window.from || outage.from > view.window.to) return;
  const float left = std::max(view.plot.x, view.x(outage.from));
  const float right = std::min(view.plot.right(), std::max(view.x(end), left + min_width));
  canvas.rounded({left, y - 8, right - left, 16}, mixed(theme.region, theme.red.fill, 0.22f), 4);
  const float width = canvas.text_width(label, TextSize::small);
  Box words{right - width - 4, y - 8, width, 16};
  if (words.x < left) words = {std::min(left + 4, view.plot.right() - width), y + 8, width, 16};
  if (canvas.is_free(words))
    canvas.text(words.left_middle(), label, {TextSize::small, theme.red.text});
}

// Draws each lane with its name, and shades it while its node is down.
void draw_lanes(const Canvas& canvas, const Session& session, const SpaceTime& view) {
  const std::vector<Lane> all_lanes = session.model().lanes();
  for (const int lane : view.lanes) {
    const float y = *view.y(lane);
    const auto& [name, outage_label] = all_lanes[static_cast<std::size_t>(lane)];
    canvas.rounded({view.plot.x, y - 1, view.plot.width, 2}, canvas.theme().card_edge, 0);
    canvas.text({view.plot.x - 8, y}, name, {view.name_size, 0, Align::right});
    // Many breaks on every lane would drown out the arrows.
    if (view.window.lulls.size() <= 2 || lane == view.lanes.back())
      draw_axis_breaks(canvas, view, y);
    for (const LaneOutage& outage : outages_of(session, lane, name))
      draw_outage(canvas, view, outage, y,
                  outage_label.empty() ? stage_texts::stopped : outage_label);
  }
}

std::vector<MessageStyle> styles_in_use(const std::vector<MessageStyle>& styles,
                                        const std::vector<MessageLine>& lines) {
  std::vector<MessageStyle> used;
  for (const MessageStyle& style : styles) {
    const auto has_style = [&](const MessageLine& line) {
      return &style_of(styles, *line.message) == &style;
    };
    if (std::any_of(lines.begin(), lines.end(), has_style)) used.push_back(style);
  }
  return used;
}

}  // namespace

void draw_space_time(Canvas& canvas, const Session& session, const Box& box) {
  if (current_messages(session).empty() || has_merged_lanes(session.model())) {
    draw_latest_events(canvas, session, box);
    return;
  }
  const Timeline& timeline = session.timeline();
  const SpaceTime view = lay_out_space_time(canvas, session, box);
  canvas.muted_text(view.heading.left_middle(), diagram_heading(canvas, session, view), Align::left,
                    view.heading.width);
  if (view.lanes.empty()) return;
  const auto styles = message_styles(canvas.theme(), session.model(), timeline.record());
  std::vector<MessageLine> lines = message_lines(view, timeline.now());
  const bool unfolds = draw_message_legend(canvas, view.legend, styles_in_use(styles, lines));
  for (MessageLine& line : lines) line.is_folded &= !unfolds;
  draw_time_axis(canvas, timeline.record(), view);
  draw_learner_moves(canvas, session, view);
  draw_lanes(canvas, session, view);
  // The current time matters only while there is more to come.
  const Box cursor{view.x(timeline.now()) - 1, view.plot.y, 2, view.plot.height};
  if (timeline.now() < timeline.end().at && cursor.overlaps(view.plot))
    canvas.rounded(cursor, faded(canvas.theme().accent.fill, 0.5f), 0);
  draw_message_lines(canvas, session, view, lines, styles);
  draw_plot_labels(canvas, session, view, lines, styles);
}

}  // namespace microsims
