#pragma once
// The short texts in the scene, some of which a screen reader gets too.

#include "retries_and_idempotency/model/model.hpp"

namespace microsims::retries_sim {

/// The outcome for the card in a word or two. Empty if there is nothing to point out.
std::pair<Text, Tone> card_stamp(const Retries& shop);
Text client_status(const Retries& shop);

}  // namespace microsims::retries_sim
