#pragma once
// The scene is a sequence diagram, in which time runs downward. Beside it is the payment server's
// ledger for the card, where each entry lines up with the request that made it.

#include "retries_and_idempotency/model/model.hpp"
#include "stage/draw/view.hpp"

namespace microsims::retries_sim {

class RetriesView : public ViewOf<Retries> {
 protected:
  void draw(Canvas& canvas, const Box& area, const Retries& model) override;
};

}  // namespace microsims::retries_sim
