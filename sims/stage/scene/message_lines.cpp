#include "stage/scene/message_lines.hpp"

#include <algorithm>
#include <cmath>

#include "stage/diagrams/colors.hpp"
#include "stage/draw/easing.hpp"
#include "stage/draw/shapes.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

Delivery fate_at(const Message& message, Milliseconds now) {
  return message.ended > now ? Delivery::in_flight : message.fate;
}

// A message that is held for the learner stays in flight past its due time.
bool is_overdue(const Message& message, Milliseconds now) {
  return fate_at(message, now) == Delivery::in_flight && message.due < now;
}

MessageLine line_between(const SpaceTime& view, const RankedMessage& ranked, float from_y,
                         float to_y, Milliseconds now) {
  const Message& message = *ranked.message;
  MessageLine line{&message,
                   {std::max(view.plot.x, view.x(message.sent)), from_y},
                   {view.x(std::max(message.due, message.ended)), to_y}};
  // A message that goes nowhere still gets a stub, which ends between two lanes.
  const float stub = 0.5f / std::max(1.f, std::abs(to_y - from_y) / view.lane_spacing());
  const Delivery fate = fate_at(message, now);
  if (message.sent > now) {
    line.progress = 0;
  } else if (ranked.is_held || is_overdue(message, now)) {
    line.to.x = std::max(line.to.x, view.x(now) + 16);
    line.progress = stub;
  } else if (fate == Delivery::arrived || fate == Delivery::refused) {
    line.to.x = view.x(message.ended);
  } else if (message.due > message.sent) {
    const Microseconds end = fate == Delivery::in_flight ? now : message.ended;
    line.progress = progress_between(end, message.sent, message.due);
    if (fate != Delivery::in_flight || end == message.sent)
      line.progress = std::max(line.progress, stub);
  }
  line.to.x = std::max(line.from.x, std::min(line.to.x, view.plot.right()));
  return line;
}

// If latency grows with the distance between lanes, a fan-out's arrows coincide and look like a chain.
void bend_overlapping(std::vector<MessageLine>& lines) {
  constexpr float clearance = 7;
  for (MessageLine& line : lines) {
    if (line.is_folded) continue;
    for (const MessageLine& other : lines) {
      const bool is_shorter =
          std::abs(other.to.y - other.from.y) + 1 < std::abs(line.to.y - line.from.y);
      if (!other.is_folded && is_shorter && distance(other.from, line.from, line.to) < clearance &&
          distance(other.to, line.from, line.to) < clearance)
        line.bend = std::min(1.f, line.bend + 0.6f);
    }
  }
}

bool is_in_lull(const MessageWindow& window, Microseconds time) {
  return std::any_of(window.lulls.begin(), window.lulls.end(), [time](const RunInterval& lull) {
    return lull.from < time && time < lull.to;
  });
}

struct LineStroke {
  ImU32 color;
  float thickness;
  bool is_dashed = false;
};

// Draws the part of a line between two shares of the way.
void stroke_line(const Canvas& canvas, const MessageLine& line, float from, float to,
                 const LineStroke& stroke) {
  constexpr float dash_length = 5;
  if (to <= from) return;
  const float length = std::hypot(line.to.x - line.from.x, line.to.y - line.from.y);
  const bool is_plain = line.bend == 0 && !stroke.is_dashed;
  const float step = is_plain ? 1 : dash_length / std::max(length, dash_length);
  const auto pieces = static_cast<int>(std::ceil((to - from) / step));
  for (int piece = 0; piece < pieces; piece += stroke.is_dashed ? 2 : 1) {
    const float start = from + step * static_cast<float>(piece);
    canvas.draw_list().AddLine(line.at(start), line.at(std::min(to, start + step)), stroke.color,
                               stroke.thickness);
  }
}

void draw_arrowhead(const Canvas& canvas, ImVec2 from, ImVec2 to, ImU32 color) {
  const float dx = to.x - from.x, dy = to.y - from.y;
  const float length = std::max(std::hypot(dx, dy), 1e-3f);
  const float x = dx / length * 8, y = dy / length * 8;
  canvas.draw_list().AddTriangleFilled(to, {to.x - x - y * 0.5f, to.y - y + x * 0.5f},
                                       {to.x - x + y * 0.5f, to.y - y - x * 0.5f}, color);
}

void draw_message_line(const Canvas& canvas, const MessageLine& line, const MessageStyle& style,
                       Milliseconds now) {
  const Theme& theme = canvas.theme();
  const Message& message = *line.message;
  const ImU32 color = style.is_heartbeat ? theme.text_soft : stroke_color(theme, style.hue);
  if (canvas.is_highlighted(message.number))
    stroke_line(canvas, line, 0, 1, {faded(theme.text, 0.3f), 7});
  // The rest of the path shows whom the message is for.
  if (line.progress < 1) {
    stroke_line(canvas, line, line.progress, 1, {faded(color, 0.3f), 1.5f, true});
    draw_arrowhead(canvas, line.at(0.95f), line.to, faded(color, 0.3f));
  }
  if (message.sent > now) return;
  stroke_line(canvas, line, 0, line.progress, {color, 2, style.is_dashed});
  // Mark a duplicate, since it starts at the same point as its original.
  if (message.copy_of) canvas.draw_list().AddCircle(line.from, 4, color, 0, 1.5f);

  const ImVec2 tip = line.at(line.progress);
  switch (fate_at(message, now)) {
    case Delivery::in_flight:
      canvas.disc(tip, 4.5f, style.hue.fill, style.hue.edge, 1.25f);
      break;
    case Delivery::refused:
      canvas.rounded({tip.x + 1, tip.y - 8, 3, 16}, theme.red.text, 0);
      [[fallthrough]];
    case Delivery::arrived:
      draw_arrowhead(canvas, line.at(0.95f), tip, color);
      break;
    case Delivery::dropped:
      canvas.draw_list().AddCircle(tip, 9, theme.red.text, 0, 1.5f);
      [[fallthrough]];
    case Delivery::lost:
      draw_cross(canvas, tip, 4.5f, theme.red.text);
      break;
  }
}

// A message's tooltip: its description, then its status at the current time.
std::string message_details(const Session& session, const Message& message) {
  // Indexed by Delivery.
  constexpr Text fates[] = {stage_texts::under_way_since, stage_texts::arrived_at,
                            stage_texts::refused_at, stage_texts::lost_at, stage_texts::dropped_at};
  const Milliseconds now = session.timeline().now();
  const Delivery fate = fate_at(message, now);
  const Text status = message.sent > now ? stage_texts::sent_at : fates[static_cast<int>(fate)];
  const Microseconds at = fate == Delivery::in_flight ? message.sent : message.ended;
  const std::string time =
      time_text(session.timeline().record(), std::chrono::floor<Milliseconds>(at + 500us), 2);
  return phrase({session.model().description_of(message), "\n", fill(status, {{"time", time}})});
}

const Message* message_near(ImVec2 point, const std::vector<MessageLine>& lines) {
  float least = 9;
  const Message* nearest = nullptr;
  for (const MessageLine& line : lines) {
    for (const float share : {0.f, 0.25f, 0.5f, 0.75f}) {
      const float away = distance(point, line.at(share), line.at(share + 0.25f));
      if (line.is_folded || away >= least) continue;
      least = away;
      nearest = line.message;
    }
  }
  return nearest;
}

void point_at_lines(Canvas& canvas, const Session& session, const Box& plot,
                    const std::vector<MessageLine>& lines) {
  const ImVec2 at = canvas.pointer();
  const Message* message = plot.contains(at) ? message_near(at, lines) : nullptr;
  if (!message) return;
  const Box spot = Box::around(at, 2, 2);
  const Message* current = session.model().record().find(message->number);
  if (current && current->is_in_flight()) {
    const Interaction touch = canvas.touch(phrase({"line ", message->number}), spot);
    if (touch.clicked) canvas.open_menu(message->number);
    if (!touch.hovered) return;
  } else if (!canvas.is_hovered(plot)) {
    return;
  }
  canvas.highlight_message(message->number);
  canvas.tooltip(message_details(session, *message));
}

}  // namespace

ImVec2 MessageLine::at(float share) const {
  const float across = share - bend * share * (1 - share);
  return {from.x + (to.x - from.x) * across, from.y + (to.y - from.y) * share};
}

std::vector<MessageLine> message_lines(const SpaceTime& view, Milliseconds now) {
  std::vector<MessageLine> lines;
  for (const RankedMessage& ranked : view.window.messages) {
    const Message* message = ranked.message;
    const auto from = view.y(message->from);
    const auto to = view.y(message->to);
    if (!from || !to || is_in_lull(view.window, message->sent)) continue;
    const bool is_cut_short = message->due > view.window.to;
    if (is_cut_short && (ranked.rank == RankedMessage::Rank::retry || message->sent > now))
      continue;
    lines.push_back(line_between(view, ranked, *from, *to, now));
    lines.back().is_folded = ranked.rank == RankedMessage::Rank::routine;
  }
  bend_overlapping(lines);
  return lines;
}

void draw_message_lines(Canvas& canvas, const Session& session, const SpaceTime& view,
                        const std::vector<MessageLine>& lines,
                        const std::vector<MessageStyle>& styles) {
  const Milliseconds now = session.timeline().now();
  for (const MessageLine& line : lines) {
    const MessageStyle& style = style_of(styles, *line.message);
    if (!line.is_folded || canvas.is_highlighted(line.message->number)) {
      draw_message_line(canvas, line, style, now);
    } else if (style.is_heartbeat) {
      canvas.disc(line.from, 3,
                  line.message->sent > now ? canvas.theme().card_edge : style.hue.fill);
    }
  }
  point_at_lines(canvas, session, view.plot, lines);
}

}  // namespace microsims
