#pragma once
// The terms of the budget puzzle, which the story judges by and the view draws.

#include <algorithm>

#include "gossip_protocol_spread/model/outcome.hpp"

namespace microsims::gossip_sim {

/// Always choosing the cheaper round takes 2,024 messages, so the reader has to weigh what a round buys.
constexpr std::uint32_t message_budget = 2000;

enum class Standing { open, met, over_budget, out_of_reach };

/// Each remaining node needs a message of its own, and no round costs less than the cheaper style.
inline std::uint32_t least_to_finish(const Outcome& outcome) {
  const std::uint32_t missing = outcome.uninformed();
  return std::max(missing, outcome.settings.fanout * std::min(outcome.spread.informed(), missing));
}

/// A round counts once its messages have arrived.
inline Standing standing_of(const Outcome& outcome) {
  if (!outcome.is_between_rounds()) return Standing::open;
  const std::uint64_t spent = outcome.spread.exchanges();
  if (spent > message_budget) return Standing::over_budget;
  if (outcome.converged_in()) return Standing::met;
  return spent + least_to_finish(outcome) > message_budget ? Standing::out_of_reach
                                                           : Standing::open;
}

}  // namespace microsims::gossip_sim
