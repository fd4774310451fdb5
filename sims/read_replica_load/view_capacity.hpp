#pragma once

#include "read_replica_load/model.hpp"
#include "stage/cast/board.hpp"

namespace microsims::replica_scene {

struct FooterPlan {
  float height;
  Box bar;  // relative to the footer's top left corner, like `readings`
  cast::Seats readings;
  cast::Size reading_size;
};

/// The board's footer: the busiest node's load against its limit, and the cluster's metrics.
void draw_capacity(cast::Board& board, const ReadReplicaLoad& model, const FooterPlan& plan);

/// Fills in a text's {rate} with a whole number.
std::string rate_text(Text words, double rate);

}  // namespace microsims::replica_scene
