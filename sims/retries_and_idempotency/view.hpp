#pragma once
// The scene is a sequence diagram, in which time runs downward. Beside it is the payment server's
// ledger for the card, where each entry lines up with the request that made it.

#include "retries_and_idempotency/model.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims::retries_sim {

void draw_checkout(Canvas& canvas, const Box& area, const Retries& model);

}  // namespace microsims::retries_sim
