#pragma once
// The phones of the clients, the three nodes with the post that each holds, and three promises in plain
// words. The third phone is folded away until somebody takes it.
//
//   ╭ Ann ╮   [Post 1]     [no post]   ╭ Ben ╮     On a narrow page the phones
//   │     │     (1)───────────(3)      │     │     stand above the nodes.
//   │     │╌╌╌╌╌╌╌╲╌╌╌╌╌╌╌╌╌╯╱         │     │
//   ╰─────╯        ╲──(2)──╱           ╰─────╯

#include "consistency_levels/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

void draw_phones(Canvas& canvas, const Box& area, const ConsistencyLevels& model);

}  // namespace microsims
