#pragma once
// The scene: a shelf of photos for each replica, with the client above them and the stand-ins below.

#include "replica_repair/model/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims {

class ReplicaRepairView : public ViewOf<ReplicaRepair> {
  void draw(Canvas& canvas, const Box& area, const ReplicaRepair& model) override;
};

}  // namespace microsims
