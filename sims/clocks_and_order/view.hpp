#pragma once
// The scene is a space-time diagram. Each editor has a clock, and a track that leads to their node.
// The track takes the color of the headline that the node holds.

#include "clocks_and_order/model/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class ClocksView : public ViewOf<ClocksAndOrder> {
  void draw(Canvas& canvas, const Box& area, const ClocksAndOrder& model) override;
};

}  // namespace microsims
