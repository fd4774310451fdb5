#include "stage/scene/space_time.hpp"

#include <algorithm>
#include <cmath>
#include <span>

#include "stage/diagrams/axis.hpp"
#include "stage/diagrams/colors.hpp"
#include "stage/diagrams/marks.hpp"
#include "stage/draw/easing.hpp"
#include "stage/draw/shapes.hpp"
#include "stage/model/words.hpp"
#include "stage/scene/message_legend.hpp"
#include "stage/scene/outages.hpp"
#include "stage/text/sentences.hpp"
#include "stage/text/text.hpp"

namespace microsims {
namespace {

constexpr float future_opacity = 0.3f;  // for anything after the current time
constexpr float mark_radius = 5, label_height = 16;

bool is_heartbeat_kind(const std::vector<MessageKind>& kinds, const Message& message) {
  return message.kind < kinds.size() && is_heartbeat(kinds[message.kind]);
}

// The messages since the model last started over. Earlier ones belong to other nodes or settings, and
// would be misread under the current ones.
std::span<const Message> current_messages(const Model& model, const Record& record) {
  std::span<const Message> messages = record.messages();
  while (!messages.empty() && messages.front().number <= model.record().last_hidden_message())
    messages = messages.subspan(1);
  return messages;
}

// The latest messages sent by `until`, newest first. Heartbeats count only if nothing else
// has been sent.
std::vector<const Message*> latest_messages(const Session& session, Microseconds until,
                                            std::size_t limit) {
  const auto messages = current_messages(session.model(), session.timeline().record());
  const std::vector<MessageKind> kinds = session.model().message_kinds();
  std::vector<const Message*> latest;
  for (const bool heartbeats : {false, true}) {
    for (std::size_t i = messages.size(); i-- > 0 && latest.size() < limit;) {
      if (messages[i].sent <= until && is_heartbeat_kind(kinds, messages[i]) == heartbeats)
        latest.push_back(&messages[i]);
    }
    if (!latest.empty()) break;
  }
  return latest;
}

// The lower median, which a few delayed messages don't distort.
Microseconds typical_latency(const std::vector<const Message*>& messages) {
  std::vector<Microseconds> latencies;
  latencies.reserve(messages.size());
  for (const Message* message : messages) latencies.push_back(message->due - message->sent);
  std::sort(latencies.begin(), latencies.end());
  return std::max<Microseconds>(latencies[(latencies.size() - 1) / 2], 10ms);
}

// How many of the latest messages to show: as many whole exchanges as fit within `limit`. An
// exchange begins with a command or after a lull.
std::size_t count_in_exchanges(const Record& record, const std::vector<const Message*>& latest,
                               Microseconds latency, std::size_t limit) {
  std::size_t count = std::min(limit, latest.size());
  for (std::size_t i = 1; i <= std::min(limit, latest.size()); ++i) {
    if (i == latest.size()) return i;
    const Microseconds sent = latest[i - 1]->sent, before = latest[i]->sent;
    if (sent - before > 6 * latency) return i;
    const bool follows_command = std::any_of(
        record.marks().begin(), record.marks().end(),
        [&](const Mark& mark) { return mark.command && mark.at > before && mark.at <= sent; });
    if (follows_command || sent - before > 2 * latency) count = i;
  }
  return count;
}

// The end of a message's line when clipped at `x`.
ImVec2 clip_line_at(const MessageLine& line, float x) {
  if (line.to.x <= x || line.to.x <= line.from.x) return line.to;
  const float fraction = std::clamp((x - line.from.x) / (line.to.x - line.from.x), 0.f, 1.f);
  return {line.from.x + (line.to.x - line.from.x) * fraction,
          line.from.y + (line.to.y - line.from.y) * fraction};
}

// Whether the message was still in flight when a command replaced the cluster. The record calls it
// lost or dropped, but nothing went wrong with it.
bool was_discarded(const Record& record, const Message& message) {
  if (message.number > record.last_hidden_message() || message.ended >= message.due ||
      (message.fate != Delivery::lost && message.fate != Delivery::dropped))
    return false;
  bool was_reset = false;
  for (const Mark& mark : record.marks()) {
    if (!mark.command || mark.at != message.ended) continue;
    // A fault at the same instant may be the real cause.
    if (mark.kind == MarkKind::cut || mark.id == "drop") return false;
    was_reset = true;
  }
  return was_reset && message.ended > message.sent;
}

// A model with too many nodes to follow puts them all on one lane, and records no messages.
bool has_merged_lanes(const Model& model) {
  const std::vector<Lane> lanes = model.lanes();
  return lanes.size() == 1 && lanes.front().name != node_name(0);
}

// A run at the current time, plus whatever is known of its future after rewinding.
struct KnownRun {
  const Model& model;
  const Record& record;   // the event log, up to `end`
  Milliseconds now, end;  // `end` is the latest time that the run has reached
  std::vector<MessageStyle> styles;
  bool shows_heartbeats = false;

  bool is_folded(const Message& message) const {
    return !shows_heartbeats && style_of(styles, message).is_heartbeat;
  }
};

void draw_arrowhead(const Canvas& canvas, ImVec2 from, ImVec2 to, ImU32 color) {
  const float dx = to.x - from.x, dy = to.y - from.y;
  const float length = std::max(std::hypot(dx, dy), 1e-3f);
  const float x = dx / length * 8, y = dy / length * 8;
  canvas.draw_list().AddTriangleFilled(to, {to.x - x - y * 0.5f, to.y - y + x * 0.5f},
                                       {to.x - x + y * 0.5f, to.y - y - x * 0.5f}, color);
}

void draw_line_ending(const Canvas& canvas, const MessageLine& line, const Message& message,
                      const Hue& hue, float opacity) {
  const ImU32 red = faded(canvas.theme().red.text, opacity);
  switch (line.end) {
    case MessageLine::End::arrow:
      return draw_arrowhead(canvas, line.from, line.to,
                            faded(stroke_color(canvas.theme(), hue), opacity));
    case MessageLine::End::cross:
      if (message.fate == Delivery::dropped) canvas.draw_list().AddCircle(line.to, 9, red, 0, 1.5f);
      return draw_cross(canvas, line.to, 4.5f, red);
    case MessageLine::End::bar:
      draw_arrowhead(canvas, line.from, line.to, faded(stroke_color(canvas.theme(), hue), opacity));
      return canvas.draw_list().AddRectFilled({line.to.x + 1, line.to.y - 8},
                                              {line.to.x + 4, line.to.y + 8}, red);
    case MessageLine::End::open:
      return;
  }
}

// A message's tooltip: its description, then its status at the current time.
std::string message_details(const KnownRun& run, const Message& message) {
  const auto with_time = [&](Text what, Microseconds time) {
    const std::string at = time_text(run.record, std::chrono::floor<Milliseconds>(time + 500us), 2);
    return phrase({run.model.description_of(message), "\n", fill(what, {{"time", at}})});
  };
  if (message.sent > run.now) return with_time(stage_texts::sent_at, message.sent);
  if (message.is_in_flight() || message.ended > run.now)
    return with_time(stage_texts::under_way_since, message.sent);
  if (was_discarded(run.record, message))
    return with_time(stage_texts::discarded_at, message.ended);
  constexpr Text fates[] = {"", stage_texts::arrived_at, stage_texts::refused_at,
                            stage_texts::lost_at, stage_texts::dropped_at};
  return with_time(fates[static_cast<int>(message.fate)], message.ended);
}

// Draws a message's line, dimming the part to the right of `now_x`, which is the current time.
void draw_message_line(const Canvas& canvas, const MessageLine& line, const Message& message,
                       const MessageStyle& style, float now_x) {
  const Theme& theme = canvas.theme();
  const Hue& hue = style.hue;
  const ImU32 line_color = stroke_color(theme, hue);
  const float thickness = canvas.is_highlighted(message.number) ? 3.5f : 2;
  const auto stroke = [&](ImVec2 from, ImVec2 to, ImU32 color) {
    if (style.is_dashed) return draw_dashes(canvas, {from, to}, color, thickness, 5);
    canvas.draw_list().AddLine(from, to, color, thickness);
  };
  const ImVec2 current_point = clip_line_at(line, now_x);
  if (current_point.x < line.to.x || line.from.x > now_x) {
    const ImVec2 from = line.from.x > now_x ? line.from : current_point;
    stroke(from, line.to, faded(line_color, future_opacity));
  }
  if (line.from.x <= now_x) {
    if (canvas.is_highlighted(message.number)) {
      canvas.draw_list().AddLine(line.from, current_point, faded(theme.text, 0.3f), 7);
    }
    stroke(line.from, current_point, line_color);
    // Mark a duplicate, since it starts at the same point as its original.
    if (message.copy_of) canvas.draw_list().AddCircle(line.from, 4, line_color, 0, 1.5f);
  }
  draw_line_ending(canvas, line, message, hue, line.to.x > now_x + 0.5f ? future_opacity : 1);
  const bool in_flight =
      line.from.x <= now_x && (line.end == MessageLine::End::open || line.to.x > now_x + 0.5f);
  if (in_flight) canvas.disc(current_point, 4.5f, hue.fill, hue.edge, 1.25f);
}

// The message whose line is closest to the pointer, if it is within `max_distance` pixels.
const Message* hovered_message(const Canvas& canvas, const SpaceTime& view, const KnownRun& run,
                               std::span<const Message> messages, Milliseconds end,
                               float max_distance, bool in_flight_only) {
  const Message* nearest = nullptr;
  for (const Message& message : messages) {
    if (run.is_folded(message) || (in_flight_only && !message.is_in_flight())) continue;
    const auto line = message_line_at(view, message, end);
    if (!line) continue;
    const float line_distance = distance(canvas.pointer(), line->from, line->to);
    if (line_distance >= max_distance) continue;
    max_distance = line_distance;
    nearest = &message;
  }
  return nearest;
}

// Clicking the line of an in-flight message opens its menu.
void handle_line_click(Canvas& canvas, const SpaceTime& view, const KnownRun& run) {
  if (!view.plot.contains(canvas.pointer())) return;
  const Message* nearest =
      hovered_message(canvas, view, run, run.model.record().messages(), run.now, 9, true);
  if (!nearest) return;
  const ImVec2 at = canvas.pointer();
  const Interaction touch =
      canvas.touch(phrase({"line ", nearest->number}), {at.x - 1, at.y - 1, 2, 2});
  if (touch.hovered) {
    canvas.highlight_message(nearest->number);
    canvas.tooltip(message_details(run, *nearest));
  }
  if (touch.clicked) canvas.open_menu(nearest->number);
}

// Whether a label would be inside the plot and clear of the lanes, the messages and other labels.
bool is_clear(const Canvas& canvas, const SpaceTime& view, const std::vector<MessageLine>& lines,
              const Box& label) {
  if (label.x < view.plot.x || label.right() > view.plot.right() || label.y < view.plot.y ||
      label.bottom() > view.plot.bottom() || !canvas.is_free(label.inset_by(-2)))
    return false;
  for (const int lane : view.lanes) {
    const float y = view.y(lane).value_or(0);
    if (y > label.y && y < label.bottom()) return false;
  }
  return std::none_of(lines.begin(), lines.end(), [&](const MessageLine& line) {
    for (float x = label.x + 4; x < label.right(); x += 6) {
      if (distance({x, label.center().y}, line.from, line.to) < label.height / 2 + 1) return true;
    }
    return false;
  });
}

// Whether the event came just before a command at the same instant, as when a story's next step starts
// right where the last one ended. Its name then goes on the left, away from that command's name.
bool precedes_command(const std::vector<Mark>& marks, std::size_t index) {
  bool is_followed = false;
  for (std::size_t i = 0; i < marks.size(); ++i) {
    if (!marks[i].command || marks[i].at != marks[index].at) continue;
    if (i < index) return false;
    is_followed = true;
  }
  return is_followed;
}

// Draws the events that the sim has a short name for, newest first, wherever the name fits.
void draw_lane_marks(const Canvas& canvas, const Session& session, const SpaceTime& view,
                     const std::vector<MessageLine>& lines) {
  const Record& record = session.timeline().record();
  const std::span<const Named> names = session.sim().moments;
  std::vector<ImVec2> left_dots, right_dots;  // by the side that their name is on
  for (std::size_t i = record.marks().size(); i-- > 0;) {
    const Mark& mark = record.marks()[i];
    if (mark.command || mark.at < view.time.from ||
        mark.at > std::min(view.time.to, session.timeline().now()))
      continue;
    const auto y = view.y(mark.lane);
    const auto name = std::find_if(names.begin(), names.end(),
                                   [&](const Named& named) { return mark.id == named.id; });
    if (!y || name == names.end()) continue;
    const ImVec2 at{view.time.x(mark.at), *y};
    const bool is_on_left = precedes_command(record.marks(), i);
    std::vector<ImVec2>& dots = is_on_left ? left_dots : right_dots;
    // Two names on one side of a dot would read as a single event.
    if (std::any_of(dots.begin(), dots.end(), [&](ImVec2 dot) {
          return std::hypot(dot.x - at.x, dot.y - at.y) < mark_radius;
        }))
      continue;
    const float width = canvas.text_width(name->label, TextSize::small_strong);
    const float centered = std::min(at.x - width / 2, view.plot.right() - width - 1);
    const float above = at.y - mark_radius - label_height - 1, below = at.y + mark_radius + 1;
    const float beside = is_on_left ? at.x - 10 - width : at.x + 6;
    for (const ImVec2 corner : {ImVec2{is_on_left ? beside : centered, above},
                                ImVec2{beside, above}, ImVec2{beside, below}}) {
      const Box label{corner.x, corner.y, width, label_height};
      if (!is_clear(canvas, view, lines, label)) continue;
      const Hue& hue = hue_of(canvas.theme(), mark.kind);
      dots.push_back(at);
      canvas.disc(at, mark_radius, hue.fill, canvas.theme().region, 1.5f);
      canvas.text(label.left_middle(), name->label, {TextSize::small_strong, hue.text});
      if (canvas.is_hovered(at, 9)) canvas.tooltip(labeled(time_text(record, mark.at), mark.words));
      break;
    }
  }
}

// Whether the command crashed or restarted a node, which shows up as a shaded lane.
bool is_crash_toggle(const Mark& mark, const std::vector<Lane>& lanes) {
  if (!mark.value || (mark.kind != MarkKind::cut && mark.kind != MarkKind::heal)) return false;
  const bool is_link =
      mark.id.find("cut") != std::string::npos || mark.id.find("link") != std::string::npos;
  return mark.id.starts_with("node-") ||
         (!is_link && std::any_of(lanes.begin(), lanes.end(), [&](const Lane& lane) {
           return mark.words.starts_with(lane.name);
         }));
}

// Names the commands above the lanes, newest first, and skips any whose name doesn't fit. Returns
// the vertical lines that mark their times.
std::vector<MessageLine> draw_commands(const Canvas& canvas, const Session& session,
                                       const SpaceTime& view) {
  const std::vector<Mark>& marks = session.timeline().record().marks();
  const std::vector<Lane> lanes = session.model().lanes();
  std::vector<MessageLine> lines;
  for (std::size_t i = marks.size(); i-- > 0;) {
    const Mark& mark = marks[i];
    if (!mark.command || mark.at < view.time.from ||
        mark.at > std::min(view.time.to, session.timeline().now()))
      continue;
    if (is_crash_toggle(mark, lanes)) continue;
    // Only one name fits per instant, and a button explains the messages better than a setting does.
    const auto is_press_then = [&](const Mark& other) {
      return other.command && !other.value && other.at == mark.at;
    };
    if (mark.value && std::any_of(marks.begin(), marks.end(), is_press_then)) continue;
    const float x = view.time.x(mark.at), width = canvas.text_width(mark.words, TextSize::small);
    const Box label{std::min(x - 2, view.plot.right() - width), view.commands_y - label_height / 2,
                    width, label_height};
    if (label.x < view.plot.x - 4 ||
        !canvas.is_free({label.x - 8, label.y, width + 16, label.height}))
      continue;
    draw_dashes(canvas, LineSegment{{x, label.bottom()}, {x, view.plot.bottom()}},
                faded(canvas.theme().text_soft, 0.35f), 1, 3);
    canvas.muted_text(label.left_middle(), mark.words);
    lines.push_back({0, {x, label.bottom()}, {x, view.plot.bottom()}, MessageLine::End::open});
  }
  return lines;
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
    std::string words = labeled(time_text(record, mark.at), mark.words);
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

void draw_axis(const Canvas& canvas, const Record& record, const SpaceTime& view) {
  const Theme& theme = canvas.theme();
  for (const Tick& tick : time_axis_ticks(record, view.time)) {
    if (tick.x > view.plot.right() - 20) continue;
    canvas.draw_list().AddLine({tick.x, view.plot.bottom()}, {tick.x, view.plot.bottom() + 4},
                               theme.line);
    canvas.muted_text({tick.x, view.axis_y}, tick.words, Align::center);
  }
}

bool is_roomy(const Box& box) {
  return box.width >= phone_width && box.height >= 360;
}

TextSize lane_name_size(const Box& box) {
  return is_roomy(box) ? TextSize::medium_strong : TextSize::small_strong;
}

// An idle model's clock stands still, so a crash and a restart by hand can be at the same instant.
void draw_instant_outage(const Canvas& canvas, const SpaceTime& view, ImVec2 at, Text label) {
  const ImU32 red = canvas.theme().red.text;
  canvas.rounded({at.x, at.y - 8, 12, 16}, faded(red, 0.3f), 4);
  const float width = canvas.text_width(label, TextSize::small);
  const Box words{std::min(at.x + 6, view.plot.right() - width), at.y - label_height - 7, width,
                  label_height};
  if (canvas.is_free(words)) canvas.text(words.left_middle(), label, {TextSize::small, red});
}

// Draws each lane with its name, and shades it while its node is down.
void draw_lanes(const Canvas& canvas, const Session& session, const SpaceTime& view,
                const Box& box) {
  const Theme& theme = canvas.theme();
  const std::vector<Lane> all_lanes = session.model().lanes();
  for (const int lane : view.lanes) {
    const float y = view.y(lane).value_or(0);
    const auto& [name, outage_label] = all_lanes[static_cast<std::size_t>(lane)];
    const Text label = outage_label.empty() ? stage_texts::stopped : outage_label;
    canvas.rounded({view.plot.x, y - 1, view.plot.width, 2}, theme.card_edge, 0);
    canvas.text({view.plot.x - 8, y}, name, {lane_name_size(box), 0, Align::right});
    for (const LaneOutage& outage : outages_of(session, lane, name)) {
      const float left = std::max(view.plot.x, view.time.x(outage.from));
      const float right =
          std::min(view.plot.right(), view.time.x(outage.to.value_or(view.time.to)));
      if (outage.to == outage.from && right >= left)
        draw_instant_outage(canvas, view, {left, y}, label);
      if (right <= left) continue;
      const Box band{left, y - 8, right - left, 16};
      canvas.rounded(band, mixed(theme.region, theme.red.fill, 0.18f),
                     std::min(4.f, band.width / 2));
      if (canvas.text_width(label, TextSize::small) + 12 <= band.width)
        canvas.text({right - 6, y}, label, {TextSize::small, theme.red.text, Align::right});
    }
  }
}

// The lines that labels must keep clear of.
std::vector<MessageLine> unfolded_lines(const SpaceTime& view, const KnownRun& run) {
  std::vector<MessageLine> lines;
  for (const Message& message : current_messages(run.model, run.record)) {
    if (run.is_folded(message)) continue;
    if (const auto line = message_line_at(view, message, run.end)) lines.push_back(*line);
  }
  return lines;
}

// Writes a message's type beside its line, once for each burst, where there is room.
void draw_message_labels(const Canvas& canvas, const SpaceTime& view, const KnownRun& run,
                         const std::vector<MessageLine>& lines) {
  constexpr float min_length = 30, min_repeat_distance = 110;
  std::vector<float> last_label_x(run.styles.size(), -min_repeat_distance);
  for (const MessageLine& line : lines) {
    const Message* message = run.record.find(line.number);
    if (!message || message->sent > run.now) continue;
    const float dx = line.to.x - line.from.x, dy = std::abs(line.to.y - line.from.y);
    const MessageStyle& style = style_of(run.styles, *message);
    float& last_x = last_label_x[static_cast<std::size_t>(&style - run.styles.data())];
    if (style.label.empty() || std::hypot(dx, dy) < min_length ||
        line.from.x - last_x < min_repeat_distance)
      continue;
    const float width = canvas.text_width(style.label, TextSize::small_strong);
    // Offset the label diagonally, so that only its nearest corner approaches the line.
    const float slope = line.to.y > line.from.y ? 1 : -1;
    const auto try_label = [&](float share, float side) {
      const ImVec2 at = LineSegment{line.from, line.to}.at(share);
      const Box label = Box::around({at.x + side * (width / 2 + 5), at.y - side * slope * 10},
                                    width, label_height);
      if (!is_clear(canvas, view, lines, label)) return false;
      canvas.text(label.left_middle(), style.label, {TextSize::small_strong, style.hue.text});
      return true;
    };
    for (const float share : {0.5f, 0.65f, 0.35f, 0.8f, 0.2f}) {
      if (!try_label(share, 1) && !try_label(share, -1)) continue;
      last_x = line.from.x;
      break;
    }
  }
}

// Continues the line of a message in flight to its receiver, so that it doesn't seem to end at a
// lane that it is only passing.
void draw_remaining_path(const Canvas& canvas, const SpaceTime& view, const MessageLine& line,
                         const Message& message, const Hue& hue) {
  const auto y = view.y(message.to);
  if (!y || line.end != MessageLine::End::open || line.to.x > view.plot.right()) return;
  const ImVec2 to{std::max(line.to.x, std::min(view.time.x(message.due), view.plot.right())), *y};
  const ImU32 color = faded(stroke_color(canvas.theme(), hue), future_opacity);
  draw_dashes(canvas, {line.to, to}, color, 1.5f, 3);
  draw_arrowhead(canvas, line.to, to, color);
}

void draw_message_lines(Canvas& canvas, const SpaceTime& view, const KnownRun& run) {
  handle_line_click(canvas, view, run);
  const auto messages = current_messages(run.model, run.record);
  const float now_x = view.time.x(run.now);
  for (const Message& message : messages) {
    const auto line = message_line_at(view, message, run.end);
    if (!line) continue;
    const MessageStyle& style = style_of(run.styles, message);
    if (run.is_folded(message) && !canvas.is_highlighted(message.number)) {
      canvas.disc(line->from, 3, line->from.x > now_x ? canvas.theme().card_edge : style.hue.fill);
    } else if (line->to.x > view.plot.right() && !canvas.is_highlighted(message.number)) {
      // A message that outlasts the window would otherwise dominate the exchanges that it crosses.
      canvas.draw_list().AddLine(line->from, line->to,
                                 faded(stroke_color(canvas.theme(), style.hue), future_opacity),
                                 1.5f);
    } else if (was_discarded(run.record, message)) {
      draw_message_line(canvas, {line->number, line->from, line->to, MessageLine::End::open},
                        message, style, now_x);
    } else {
      draw_remaining_path(canvas, view, *line, message, style.hue);
      draw_message_line(canvas, *line, message, style, now_x);
    }
  }
  if (!canvas.is_hovered(view.plot)) return;
  if (const Message* nearest = hovered_message(canvas, view, run, messages, run.end, 7, false)) {
    canvas.highlight_message(nearest->number);
    canvas.tooltip(message_details(run, *nearest));
  }
}

}  // namespace

std::optional<float> SpaceTime::y(int lane) const {
  const auto found = std::find(lanes.begin(), lanes.end(), lane);
  if (found == lanes.end()) return std::nullopt;
  const auto lane_spacing = plot.height / static_cast<float>(lanes.size());
  return plot.y + lane_spacing * (static_cast<float>(found - lanes.begin()) + 0.5f);
}

float distance(ImVec2 point, ImVec2 from, ImVec2 to) {
  const float dx = to.x - from.x, dy = to.y - from.y;
  const float length_squared = dx * dx + dy * dy;
  const float along =
      ((point.x - from.x) * dx + (point.y - from.y) * dy) / std::max(length_squared, 1e-6f);
  const float fraction = std::clamp(along, 0.f, 1.f);
  return std::hypot(point.x - from.x - dx * fraction, point.y - from.y - dy * fraction);
}

std::vector<Tick> time_axis_ticks(const Record& record, const TimeScale& window) {
  constexpr float preferred_spacing = 80, min_spacing = 52;  // between ticks, in pixels
  // If the model has no displayed clock of its own, the axis shows run time in seconds.
  const bool use_seconds = record.clock().empty();
  const auto end = in_milliseconds(window.to);
  const double span = end - in_milliseconds(window.from);
  const int target_tick_count = std::max(2, static_cast<int>(window.width / preferred_spacing));
  std::vector<Tick> ticks;
  // Handle each clock segment separately, since the round values depend on its rate.
  for (auto from = in_milliseconds(window.from); from < end;) {
    double segment_end = end;
    for (const ClockSegment& change : record.clock()) {
      const auto at = in_milliseconds(change.at);
      if (at > from) segment_end = std::min(segment_end, at);
    }
    const double unit = use_seconds ? 1000 : 1, rate = record.clock_at(from).rate / unit;
    const float min_step = use_seconds ? 0 : 1;
    const float step =
        std::max(min_step, tick_step(static_cast<float>(span * rate), target_tick_count));
    const int decimals = step < 0.1f ? 2 : step < 1 ? 1 : 0;
    const double displayed = record.displayed_time(from) / unit;
    for (double tick = std::ceil(displayed / step - 1e-6); rate > 0; ++tick) {
      const double at = from + (tick * step - displayed) / rate;
      if (!(at <= segment_end + 0.5)) break;
      const float x = window.x(at);
      if (!ticks.empty() && x - ticks.back().x < min_spacing) continue;
      ticks.push_back(
          {x, use_seconds ? seconds_text(tick * step, decimals) : ms_text(tick * step)});
    }
    from = segment_end;
  }
  return ticks;
}

TimeScale visible_time_window(const Session& session, float left, float width) {
  const Record& record = session.timeline().record();
  const Microseconds now = session.timeline().now();
  const auto messages = current_messages(session.model(), record);
  if (messages.empty())
    return {session.timeline().now(), session.timeline().now() + 1s, left, width};
  const std::size_t limit = width >= 520 ? 24 : 14;
  // Before the first message, look ahead to it.
  std::vector<const Message*> latest =
      latest_messages(session, std::max(now, messages.front().sent), limit + 1);
  const Microseconds latency = typical_latency(latest);
  latest.resize(count_in_exchanges(record, latest, latency, limit));

  Microseconds from = latest.front()->sent, to = from;
  for (const Message* message : latest) {
    from = std::min(from, message->sent);
    const bool has_ended = !message->is_in_flight() && message->ended <= now;
    const Microseconds patience =
        std::clamp(now, message->sent + 2 * latency, message->sent + 5 * latency);
    to = std::max(to, has_ended ? message->ended : std::min(message->due, patience));
  }
  // Include what happened soon afterward, but don't scroll away from the messages.
  const Microseconds horizon = std::min(now, to + 5 * latency);
  for (const Mark& mark : record.marks()) {
    if (mark.at <= horizon) to = std::max<Microseconds>(to, mark.at);
  }
  const Microseconds span = std::max(to - from, 2 * latency);
  return {std::chrono::floor<Milliseconds>(from), ceil_milliseconds(from + span + span / 7), left,
          width};
}

std::vector<int> lanes_of(const Session& session, std::size_t lane_limit, const TimeScale& window) {
  constexpr std::size_t few_lanes = 8;
  const auto count = session.model().lanes().size();
  std::vector<int> lanes;
  const auto is_missing = [&](int lane) {
    return lane >= 0 && static_cast<std::size_t>(lane) < count &&
           std::find(lanes.begin(), lanes.end(), lane) == lanes.end();
  };
  if (count > std::min(lane_limit, few_lanes)) {
    for (const Message* message : latest_messages(session, window.to, 4 * max_lanes)) {
      if (message->sent < window.from) break;
      const std::size_t needed =
          std::size_t{is_missing(message->from)} + std::size_t{is_missing(message->to)};
      if (lanes.size() + needed > lane_limit) continue;
      for (const int lane : {message->from, message->to}) {
        if (is_missing(lane)) lanes.push_back(lane);
      }
    }
  }
  if (lanes.empty()) {
    for (std::size_t i = 0; i < std::min(count, lane_limit); ++i)
      lanes.push_back(static_cast<int>(i));
  }
  std::sort(lanes.begin(), lanes.end());
  return lanes;
}

SpaceTime lay_out_space_time(const Canvas& canvas, const Session& session, const Box& box) {
  constexpr float heading_height = 20, commands_height = 24, axis_height = 22,
                  min_lane_spacing = 18;
  SpaceTime view;
  const std::vector<Lane> all_lanes = session.model().lanes();
  const Box inner = box.inset_by(is_roomy(box) ? 16.f : box.width < phone_width ? 6.f : 8.f);
  const float legend_height = message_legend_height(
      canvas, inner.width,
      message_styles(canvas.theme(), session.model(), session.timeline().record()));
  view.legend = {inner.x, inner.bottom() - legend_height, inner.width, legend_height};
  const float bottom = view.legend.y - axis_height - (is_roomy(box) ? 6.f : 0.f);
  const auto lanes_that_fit = [&](float heading) {
    const float height = bottom - inner.y - heading - commands_height;
    return std::min(max_lanes, static_cast<std::size_t>(std::max(1.f, height / min_lane_spacing)));
  };
  const bool has_heading = is_roomy(box) || all_lanes.size() > lanes_that_fit(0);
  view.heading = {inner.x, inner.y, inner.width, has_heading ? heading_height : 0};
  view.time = visible_time_window(session, 0, inner.width);
  view.lanes = lanes_of(session, lanes_that_fit(view.heading.height), view.time);
  if (view.lanes.size() < all_lanes.size()) {
    view.left_out =
        fill(stage_texts::some_lanes, {{"shown", view.lanes.size()}, {"all", all_lanes.size()}});
  }
  float widest_name = 0;
  for (const int lane : view.lanes) {
    widest_name = std::max(
        widest_name,
        canvas.text_width(all_lanes[static_cast<std::size_t>(lane)].name, lane_name_size(box)));
  }
  const float names_width = widest_name + 12;
  const float top = view.heading.bottom() + commands_height;
  view.plot = {inner.x + names_width, top, inner.width - names_width, bottom - top};
  view.time.left = view.plot.x + 6;
  view.time.width = std::max(1.f, view.plot.width - 6);
  view.commands_y = top - commands_height / 2;
  view.axis_y = view.plot.bottom() + axis_height / 2 + 2;
  return view;
}

std::optional<MessageLine> message_line_at(const SpaceTime& view, const Message& message,
                                           Milliseconds now) {
  const auto from = view.y(message.from), to = view.y(message.to);
  if (!from || !to) return std::nullopt;
  const bool ended = !message.is_in_flight() && message.ended <= now;
  const Microseconds sent = message.sent, due = message.due;
  const Microseconds end = ended ? message.ended : std::min<Microseconds>(due, now);
  if (end < sent || sent < view.time.from || sent > view.time.to) return std::nullopt;
  const bool reached_receiver =
      ended && (message.fate == Delivery::arrived || message.fate == Delivery::refused);
  const float fraction = reached_receiver || due <= sent ? 1 : progress_between(end, sent, due);
  MessageLine line{message.number,
                   {view.time.x(sent), *from},
                   {view.time.x(end), *from + (*to - *from) * fraction},
                   MessageLine::End::open};
  if (ended) {
    line.end = message.fate == Delivery::arrived   ? MessageLine::End::arrow
               : message.fate == Delivery::refused ? MessageLine::End::bar
                                                   : MessageLine::End::cross;
  }
  return line;
}

void draw_space_time(Canvas& canvas, const Session& session, const Box& box) {
  const Theme& theme = canvas.theme();
  const Timeline& timeline = session.timeline();
  if (current_messages(session.model(), timeline.record()).empty() ||
      has_merged_lanes(session.model()))
    return draw_latest_events(canvas, session, box);
  const SpaceTime view = lay_out_space_time(canvas, session, box);
  if (view.heading.height > 0) {
    canvas.muted_text(view.heading.left_middle(),
                      view.left_out.empty() ? stage_texts::space_time.view() : view.left_out,
                      Align::left, view.heading.width);
  }
  if (view.lanes.empty()) return;
  KnownRun run{session.model(), timeline.record(), timeline.now(), timeline.end().at,
               message_styles(theme, session.model(), timeline.record())};
  run.shows_heartbeats = draw_message_legend(canvas, view.legend, run.styles);
  draw_axis(canvas, run.record, view);
  draw_lanes(canvas, session, view, box);
  canvas.draw_list().PushClipRect({view.plot.x - 6, box.y}, {view.plot.right() + 6, box.bottom()},
                                  true);
  std::vector<MessageLine> lines = draw_commands(canvas, session, view);
  const float now_x = view.time.x(run.now);
  // The current time matters only while there is more to come.
  if (run.now < run.end && now_x <= view.plot.right())
    canvas.rounded({now_x - 1, view.plot.y, 2, view.plot.height}, faded(theme.accent.fill, 0.5f),
                   0);
  draw_message_lines(canvas, view, run);
  for (const MessageLine& line : unfolded_lines(view, run)) lines.push_back(line);
  draw_lane_marks(canvas, session, view, lines);
  draw_message_labels(canvas, view, run, lines);
  canvas.draw_list().PopClipRect();
}

}  // namespace microsims
