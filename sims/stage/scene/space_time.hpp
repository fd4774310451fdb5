#pragma once
// A run's space-time diagram, after L. Lamport, "Time, Clocks, and the Ordering of Events in a
// Distributed System", 1978. It is rotated so that time runs to the right, with a lane for each
// node and a slanted line for each message.
//
//            Write      stored
//   Client  ──╲─────────●──────      ● an event that the sim has a name for
//   Node 1  ───╲───────╱───────      lines end in an arrowhead, a cross (lost) or a bar (refused)
//   Node 2  ──────▒▒▒▒▒▒▒▒▒▒▒▒▒      ▒ the node is down
//            0 s     1 s     2 s
// Lines are colored by message type. Heartbeats are folded into dots on the sender's lane, and unfold
// while the pointer is on their entry in the legend. After a rewind, the future is dimmed.
//
// message_window.hpp chooses what to show, and space_time_layout.hpp places it.

#include "stage/scene/space_time_layout.hpp"

namespace microsims {

void draw_space_time(Canvas& canvas, const Session& session, const Box& box);

}  // namespace microsims
