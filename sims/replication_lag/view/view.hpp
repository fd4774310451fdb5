#pragma once
// The whole scene. Requests travel above the nodes, and the log travels below them. Every node keeps
// its place when the leader changes.

#include "replication_lag/model/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims::replication_lag_sim {

class SiteView : public ViewOf<ReplicationLag> {
  void draw(Canvas& canvas, const Box& area, const ReplicationLag& model) override;
};

}  // namespace microsims::replication_lag_sim
