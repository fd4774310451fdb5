#pragma once
// The phone and the four machines. Each keeps its place when another one leads.
//
//   ╭ You ╮──(L) [A][B][Cute!]
//   │     │   │╰──(1) [A][B][Cute!]
//   │     │┄┄┄│┄┄┄┄┄┄┄(2) [A][B]           the further a replica is, the longer its lane
//   ╰─────╯   ╰───────────(3) [A][B]

#include "replication_lag/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

void draw_site(Canvas& canvas, const Box& area, const ReplicationLag& model);

}  // namespace microsims
