#pragma once
// The arrows of the space-time diagram: their shapes, their drawing, and pointing at them.

#include <vector>

#include "stage/scene/message_legend.hpp"
#include "stage/scene/space_time_layout.hpp"

namespace microsims {

/// A message's whole path from its sender to its receiver, even if it never gets there.
struct MessageLine {
  const Message* message;
  ImVec2 from;
  ImVec2 to;
  float progress = 1;  // the share of the path that it has covered by now
  float bend = 0;      // from 0 (straight) to 1, which keeps it clear of shorter lines
  bool is_folded = false;

  /// The point at this share of the way.
  ImVec2 at(float share) const;
};

/// The lines of the window's messages between visible lanes, oldest first.
std::vector<MessageLine> message_lines(const SpaceTime& view, Milliseconds now);

/// Hovering over a line shows its details, and clicking one that is in flight opens its menu.
void draw_message_lines(Canvas& canvas, const Session& session, const SpaceTime& view,
                        const std::vector<MessageLine>& lines,
                        const std::vector<MessageStyle>& styles);

}  // namespace microsims
