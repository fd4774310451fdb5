#pragma once
// The answers to the questions under Experiments.

#include "grow_a_database/model/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::growth_sim {

void explain_solutions(const Canvas& canvas, const Box& box, const GrowADatabase& model);
void explain_failures(const Canvas& canvas, const Box& box, const GrowADatabase& model);
void explain_assumptions(const Canvas& canvas, const Box& box, const GrowADatabase& model);
void draw_map(const Canvas& canvas, const Box& box, const GrowADatabase& model);

}  // namespace microsims::growth_sim
