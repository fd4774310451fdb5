#pragma once

#include "split_brain_scenario/model/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims::split_brain {

class SceneView : public ViewOf<SplitBrainScenario> {
  void draw(Canvas& canvas, const Box& area, const SplitBrainScenario& model) override;

  bool asks_balance_ = false;  // Manual Resolution has been tapped in this conflict
};

}  // namespace microsims::split_brain
