#include "stage/model/bet.hpp"

#include <algorithm>

namespace microsims {

void Bets::follow(std::optional<Bet> bet) {
  // A guess belongs to one question. That may come again under the same id, with other numbers.
  const bool same = bet && bet_ && bet->id == bet_->id && !(bet->open && !bet_->open);
  if (!same) guess_.reset();
  bet_ = std::move(bet);
}

const Bet* Bets::asked() const {
  if (!bet_ || !bet_->open) return nullptr;
  return std::find(settled_.begin(), settled_.end(), bet_->id) == settled_.end() ? &*bet_ : nullptr;
}

void Bets::settle(std::optional<double> guess) {
  if (!asked()) return;
  settled_.push_back(bet_->id);
  guess_ = guess;
}

void Bets::move_on() {
  if (bet_ && bet_->answer) guess_.reset();
}

}  // namespace microsims
