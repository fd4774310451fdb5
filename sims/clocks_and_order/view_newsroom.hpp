#pragma once
// The newsroom: editors with their screens and wall clocks, their nodes, and the saves in their true order.
//
//   (clock) ╭Ana────╮   ╭Ben────╮ (clock)       Cleo, on Node 3, comes between them once she is chosen
//           ╰──(1)──╯═══╰──(2)──╯
//                    (3)
//           [first] → [later]

#include "clocks_and_order/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class NewsroomView : public ViewOf<ClocksAndOrder> {
  void draw(Canvas& canvas, const Box& area, const ClocksAndOrder& model) override;

  int dragged_from_ = nobody;  // the node on whose screen a drag began
};

}  // namespace microsims
