#include "retries_and_idempotency/narrator/labels.hpp"

namespace microsims::retries_sim {

std::pair<Text, Tone> card_stamp(const Retries& shop) {
  if (shop.count(Operation::charge) > 1) return {texts::verdict_charges, Tone::bad};
  if (shop.count(Operation::refund) > 1) return {texts::verdict_refunds, Tone::bad};
  const Outcome outcome = shop.outcome();
  const bool was_saved = outcome == Outcome::replayed || outcome == Outcome::locked_out ||
                         outcome == Outcome::rolled_back;
  return {was_saved ? texts::verdict_once : Text{}, Tone::good};
}

Text client_status(const Retries& shop) {
  constexpr Text labels[] = {texts::is_waiting, texts::is_paid, texts::is_refunded,
                             texts::is_unknown};
  const auto current = shop.status();
  return current ? labels[static_cast<std::size_t>(*current)] : texts::is_idle;
}

}  // namespace microsims::retries_sim
