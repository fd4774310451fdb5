#pragma once
// The cast: everything that a scene is made of. CONTRIBUTING.md shows it in one picture. Each member
// sizes itself to its words, and brings its own gesture, accessible name and highlight.
//
//   board.hpp      the two boards, colors by meaning, and the type scale
//   layout.hpp     cutting a box, rows, columns, rings and routes
//   anchor.hpp     placing a thing next to another, and mirroring
//   server.hpp     servers, and a crowd of them
//   person.hpp     Ann, Ben, Cleo and Dev
//   wire.hpp       wires, and links that can be cut
//   envelope.hpp   messages
//   movable.hpp    things to drag
//   chip.hpp       actions and steppers
//   paper.hpp      receipts, tickets, invoices, tiles and logs
//   gauges.hpp     padlocks, timers and meters
//   signs.hpp      the ground, text, notes, labels, tags, stamps, clients and bubbles
//   pen.hpp        plain shapes, for a sim's own drawings

#include "stage/cast/envelope.hpp"
#include "stage/cast/gauges.hpp"
#include "stage/cast/movable.hpp"
#include "stage/cast/paper.hpp"
#include "stage/cast/person.hpp"
#include "stage/cast/server.hpp"
#include "stage/cast/wire.hpp"
#include "stage/draw/view.hpp"
