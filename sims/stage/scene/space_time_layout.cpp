#include "stage/scene/space_time_layout.hpp"

#include <algorithm>
#include <cmath>

#include "stage/diagrams/axis.hpp"
#include "stage/model/words.hpp"
#include "stage/scene/message_legend.hpp"

namespace microsims {
namespace {

// If they don't all fit, these are the lanes that take part in the latest messages.
std::vector<int> visible_lanes(const MessageWindow& window, std::size_t count, std::size_t limit) {
  constexpr std::size_t few_lanes = 10;
  std::vector<int> lanes;
  const auto is_missing = [&](int lane) {
    return lane >= 0 && static_cast<std::size_t>(lane) < count &&
           std::find(lanes.begin(), lanes.end(), lane) == lanes.end();
  };
  if (count > std::min(limit, few_lanes)) {
    for (auto each = window.messages.rbegin(); each != window.messages.rend(); ++each) {
      const Message& message = *each->message;
      const std::size_t needed =
          std::size_t{is_missing(message.from)} + std::size_t{is_missing(message.to)};
      if (each->rank != RankedMessage::Rank::notable || lanes.size() + needed > limit) continue;
      for (const int lane : {message.from, message.to}) {
        if (is_missing(lane))
          lanes.insert(std::lower_bound(lanes.begin(), lanes.end(), lane), lane);
      }
    }
  }
  if (lanes.empty()) {
    for (std::size_t i = 0; i < std::min(count, limit); ++i) lanes.push_back(static_cast<int>(i));
  }
  return lanes;
}

std::vector<TimeScale> axis_scales(const MessageWindow& window, float left, float width) {
  const auto breaks = static_cast<float>(window.lulls.size());
  const float break_width = std::min(22.f, width / (4 * breaks + 1));
  Milliseconds shown = window.to - window.from;
  for (const RunInterval& lull : window.lulls) shown -= lull.to - lull.from;
  const float pixels_per_ms = (width - breaks * break_width) / static_cast<float>(shown.count());

  std::vector<TimeScale> scales;
  Milliseconds from = window.from;
  for (const RunInterval& lull : window.lulls) {
    const float length = pixels_per_ms * static_cast<float>((lull.from - from).count());
    scales.push_back({from, lull.from, left, length});
    scales.push_back({lull.from, lull.to, left + length, break_width});
    left += length + break_width;
    from = lull.to;
  }
  scales.push_back(
      {from, window.to, left, pixels_per_ms * static_cast<float>((window.to - from).count())});
  return scales;
}

}  // namespace

float SpaceTime::x(Microseconds time) const {
  for (const TimeScale& scale : scales) {
    if (time <= scale.to) return scale.x(time);
  }
  return scales.back().x(time);
}

std::optional<float> SpaceTime::y(int lane) const {
  const auto found = std::find(lanes.begin(), lanes.end(), lane);
  if (found == lanes.end()) return std::nullopt;
  return plot.y + lane_spacing() * (static_cast<float>(found - lanes.begin()) + 0.5f);
}

SpaceTime lay_out_space_time(const Canvas& canvas, const Session& session, const Box& box) {
  constexpr float row_height = 20;
  constexpr float min_lane_spacing = 18;
  const bool is_roomy = box.width >= phone_width && box.height >= 360;
  const Box inner = box.inset_by(is_roomy ? 16.f : 6.f);
  SpaceTime view{.window = message_window(session, inner.width)};
  if (is_roomy) view.name_size = TextSize::medium_strong;
  view.heading = {inner.x, inner.y, inner.width, row_height};
  const float legend_height = message_legend_height(
      canvas, inner.width,
      message_styles(canvas.theme(), session.model(), session.timeline().record()));
  view.legend = {inner.x, inner.bottom() - legend_height, inner.width, legend_height};

  const float top = view.heading.bottom() + row_height + 8;
  const float height = view.legend.y - row_height - 4 - top;
  const auto lanes_that_fit = static_cast<std::size_t>(std::max(1.f, height / min_lane_spacing));
  const std::vector<Lane> all_lanes = session.model().lanes();
  view.lanes = visible_lanes(view.window, all_lanes.size(), std::min(max_lanes, lanes_that_fit));
  if (view.lanes.size() < all_lanes.size()) {
    view.left_out =
        fill(stage_texts::some_lanes, {{"shown", view.lanes.size()}, {"all", all_lanes.size()}});
  }
  float names_width = 0;
  for (const int lane : view.lanes) {
    const std::string& name = all_lanes[static_cast<std::size_t>(lane)].name;
    names_width = std::max(names_width, canvas.text_width(name, view.name_size) + 12);
  }
  view.plot = {inner.x + names_width, top, inner.width - names_width, height};
  view.scales = axis_scales(view.window, view.plot.x + 10, std::max(1.f, view.plot.width - 10));
  view.moves_y = view.heading.bottom() + row_height / 2;
  view.axis_y = view.plot.bottom() + row_height / 2 + 3;
  return view;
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

}  // namespace microsims
