#pragma once
// The words among the arrows of the space-time diagram.

#include "stage/scene/message_lines.hpp"

namespace microsims {

/// Labels the arrows, and the events that the sim has a name for. Each distinct label appears once where it
/// hides the least, and again wherever there is room.
void draw_plot_labels(const Canvas& canvas, const Session& session, const SpaceTime& view,
                      const std::vector<MessageLine>& lines,
                      const std::vector<MessageStyle>& styles);

}  // namespace microsims
