#pragma once
// The scene: a column for each transaction, with the table's row versions between them. Time runs down
// the board, one slot for each statement, and the checker's verdict is along the bottom.

#include "isolation_levels/model.hpp"
#include "stage/cast/cast.hpp"

namespace microsims::isolation_levels_sim {

void draw_schedule(cast::Board& board, const IsolationLevels& run);
void draw_verdict(cast::Board& board, const Box& area, const IsolationLevels& run);

}  // namespace microsims::isolation_levels_sim
