#pragma once
// The office that writes a price, the row of nodes that keep it, and the till that reads it.
//
//   ╭Office╮───────────╮          On a narrow page the office is above the row,
//   ╰──────╯──╮        │          and the till below it.
//            (1)  ..  (5)
//           [$5]     [$4]
//             │        ╰──╭Till╮
//             ╰───────────╰────╯

#include "quorum_calculator/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

void draw_shop(Canvas& canvas, const Box& field, const QuorumCalculator& model);

}  // namespace microsims
