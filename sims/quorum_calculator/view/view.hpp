#pragma once
// The scene: a writer on top, a shelf of replicas in the middle and a reader below.

#include "quorum_calculator/model/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims::quorum_sim {

class QuorumCalculatorView : public ViewOf<QuorumCalculator> {
 protected:
  void draw(Canvas& canvas, const Box& area, const QuorumCalculator& model) override;
};

}  // namespace microsims::quorum_sim
