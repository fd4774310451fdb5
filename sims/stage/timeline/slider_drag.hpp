#pragma once
// Dragging a slider gives a command for every notch, which would soon be too many for a link. So a
// value that a drag only passes through is taken back when the next one comes. The run is played
// again without it, so the screen always shows what the log produces.

#include "stage/timeline/timeline.hpp"

namespace microsims {

/// Whether the command moves the same slider as the run's last command.
bool moves_same_slider(const Timeline& timeline, const Command& command);
/// Whether the run ends with a value that a drag has only just reached. A drag's first value never
/// counts, because Undo returns to its time.
bool ends_in_passing_value(const Timeline& timeline);
/// Whether the command, as part of the same gesture, takes the place of the run's last one.
bool replaces_passing_value(const Timeline& timeline, const Command& command);
/// Removes the run's last command, and plays on to the same time without it. This is a jump.
void take_back_passing_value(Timeline& timeline);

}  // namespace microsims
