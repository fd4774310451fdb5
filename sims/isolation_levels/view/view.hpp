#pragma once
// The scene: a column for each transaction, with the table's row versions between them. Time runs down
// the board, one slot for each statement, and the checker's verdict is along the bottom.

#include "isolation_levels/model/model.hpp"
#include "stage/cast/cast.hpp"
#include "stage/draw/view.hpp"

namespace microsims::isolation_levels_sim {

class IsolationLevelsView : public ViewOf<IsolationLevels> {
 protected:
  void draw(Canvas& canvas, const Box& area, const IsolationLevels& model) override;
};

void draw_verdict(cast::Board& board, const Box& area, const IsolationLevels& run);

}  // namespace microsims::isolation_levels_sim
