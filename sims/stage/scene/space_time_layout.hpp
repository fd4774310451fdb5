#pragma once
// Where the parts of the space-time diagram go, and its time axis.

#include <string>
#include <vector>

#include "stage/diagrams/marks.hpp"
#include "stage/draw/canvas.hpp"
#include "stage/scene/message_window.hpp"

namespace microsims {

/// The maximum number of lanes that the diagram shows.
constexpr std::size_t max_lanes = 18;

/// The diagram's layout, in CSS pixels.
struct SpaceTime {
  MessageWindow window;
  Box plot{};  // the area with the lanes
  /// The x axis from left to right. Every second scale is a lull, squeezed into a narrow break.
  std::vector<TimeScale> scales{};
  std::vector<int> lanes{};  // the visible lanes from the top, as indices into Model::lanes()
  TextSize name_size = TextSize::small_strong;
  Box heading{};
  Box legend{};
  std::string left_out{};  // a note that some lanes are hidden, or empty
  float moves_y = 0;
  float axis_y = 0;

  float x(Microseconds time) const;
  /// A lane's y coordinate, or nullopt if it is hidden.
  std::optional<float> y(int lane) const;
  float lane_spacing() const { return plot.height / static_cast<float>(lanes.size()); }
};

SpaceTime lay_out_space_time(const Canvas& canvas, const Session& session, const Box& box);

/// An axis label at a round value of the displayed clock.
struct Tick {
  float x;
  std::string words;
};
/// The labels for the time axis, from left to right.
std::vector<Tick> time_axis_ticks(const Record& record, const TimeScale& window);

}  // namespace microsims
