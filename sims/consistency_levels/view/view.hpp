#pragma once

#include "consistency_levels/model/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class ConsistencyLevelsView : public ViewOf<ConsistencyLevels> {
  void draw(Canvas& canvas, const Box& area, const ConsistencyLevels& model) override;
};

}  // namespace microsims
