#pragma once
// The scene: the coordinator with its phase and log on top, and the shards in a row below.

#include "stage/draw/view.hpp"
#include "two_phase_commit/model.hpp"

namespace microsims::two_phase_commit_sim {

class TwoPhaseCommitView : public ViewOf<TwoPhaseCommit> {
 protected:
  void draw(Canvas& canvas, const Box& area, const TwoPhaseCommit& model) override;
};

}  // namespace microsims::two_phase_commit_sim
