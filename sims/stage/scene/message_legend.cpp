#include "stage/scene/message_legend.hpp"

#include <algorithm>

#include "stage/diagrams/marks.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {
namespace {

constexpr float message_legend_row = 20;

std::vector<LegendEntry> legend_entries_for(const Theme& theme,
                                            const std::vector<MessageStyle>& styles) {
  std::vector<LegendEntry> entries;
  for (const MessageStyle& style : styles) {
    if (!style.was_sent || style.label.empty()) continue;
    entries.push_back({style.is_heartbeat ? Sign::disc
                       : style.is_dashed  ? Sign::dashes
                                          : Sign::line,
                       style.hue, style.label});
  }
  if (std::any_of(styles.begin(), styles.end(),
                  [](const auto& style) { return style.was_lost && !style.is_heartbeat; }))
    entries.push_back({Sign::cross, theme.red, stage_texts::lost_legend});
  return entries;
}

}  // namespace

bool is_heartbeat(const MessageKind& kind) {
  const std::string_view id = kind.id;
  return id.starts_with("heartbeat") || id.starts_with("keep-alive");
}

std::vector<MessageStyle> message_styles(const Theme& theme, const Model& model,
                                         const Record& record) {
  std::vector<MessageStyle> styles;
  for (const MessageKind& kind : model.message_kinds()) {
    const bool is_folded = is_heartbeat(kind);
    const Hue& hue = is_folded ? theme.plain : hue_of(theme, kind.color);
    styles.push_back({kind.label, hue, false, is_folded});
    if (is_folded) styles.back().hue.fill = theme.line;
  }
  styles.push_back({"", theme.teal});
  for (const Message& message : record.messages()) {
    MessageStyle& style = styles[std::min<std::size_t>(message.kind, styles.size() - 1)];
    style.was_sent = true;
    style.was_lost |= message.fate == Delivery::lost || message.fate == Delivery::dropped;
  }
  // Dashes tell apart two types of one color. Thin lines in teal and in green look alike, so the two
  // count as one color.
  const auto family_of = [&](const Hue& hue) {
    return hue.fill == theme.teal.fill ? theme.green.fill : hue.fill;
  };
  for (auto style = styles.begin(); style != styles.end(); ++style) {
    const auto same_color = std::count_if(styles.begin(), style, [&](const MessageStyle& other) {
      return other.was_sent && family_of(other.hue) == family_of(style->hue);
    });
    style->is_dashed = same_color % 2 == 1;
  }
  return styles;
}

const MessageStyle& style_of(const std::vector<MessageStyle>& styles, const Message& message) {
  return styles[std::min<std::size_t>(message.kind, styles.size() - 1)];
}

float message_legend_height(const Canvas& canvas, float width,
                            const std::vector<MessageStyle>& styles) {
  const auto places =
      lay_out_legend(canvas, {0, 0, width, 0}, legend_entries_for(canvas.theme(), styles));
  return message_legend_row + (places.empty() ? 0 : places.back().y - places.front().y);
}

bool draw_message_legend(const Canvas& canvas, const Box& box,
                         const std::vector<MessageStyle>& styles) {
  const std::vector<LegendEntry> entries = legend_entries_for(canvas.theme(), styles);
  draw_legend(canvas, box, entries);
  const auto places = lay_out_legend(canvas, box, entries);
  bool is_on_heartbeats = false;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    if (entries[i].sign != Sign::disc) continue;
    const float width = 20 + canvas.text_width(entries[i].words, TextSize::small);
    is_on_heartbeats |= canvas.is_hovered(
        {places[i].x, places[i].y - message_legend_row / 2, width, message_legend_row});
  }
  return is_on_heartbeats;
}

}  // namespace microsims
