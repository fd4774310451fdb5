#pragma once
// The scene has the lock service, the workers and the invoice in three columns, or in three rows on the
// narrow board.

#include "coordination_service/model/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class CoordinationServiceView : public ViewOf<CoordinationService> {
  void draw(Canvas& canvas, const Box& area, const CoordinationService& model) override;
};

}  // namespace microsims
