#pragma once
// The charts and tables under Experiments.

#include "clocks_and_order/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::clocks_sim {

void compare_clocks(const Canvas& canvas, const Box& box, const ClocksAndOrder& model);
void draw_gap_chart(const Canvas& canvas, const Box& box, const ClocksAndOrder& model);

}  // namespace microsims::clocks_sim
