#pragma once
// The servers of the lock service, the screens of the workers, and the invoice that they write: side by
// side, or on a phone below each other.

#include "coordination_service/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class CoordinationServiceView : public ViewOf<CoordinationService> {
  void draw(Canvas& canvas, const Box& area, const CoordinationService& model) override;
};

}  // namespace microsims
