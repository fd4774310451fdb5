#include "gossip/spread_trials.hpp"

#include <algorithm>

namespace distributed::gossip {

void SpreadTrials::begin(const DisseminationOptions& options, std::uint64_t seed) {
  constexpr std::uint64_t affordable_messages = 8'000'000, fewest = 40, most = 500;
  SpreadTrials next = *this;  // so that invalid options don't replace the current ones
  next.options_ = options;
  next.options_.record_contacts = false;
  next.options_.exchange = Exchange::push;  // ignored, since every kind of exchange is run
  next.seed_ = seed;
  std::uint64_t cost = 0;
  for (std::size_t kind = 0; kind < all_exchanges.size(); ++kind) {
    cost += next.outcome(kind).messages;
  }
  *this = next;
  wanted_ = static_cast<std::uint32_t>(std::clamp<std::uint64_t>(
      affordable_messages / std::max<std::uint64_t>(cost, 1), fewest, most));
}

SpreadTrials::Tally SpreadTrials::tally(Exchange exchange, std::uint32_t runs) const {
  Tally tally;
  std::uint64_t all_rounds = 0, all_messages = 0;
  for (std::uint32_t run = 0; run < runs; ++run) {
    const auto& [rounds, messages] =
        outcome(run * all_exchanges.size() + static_cast<std::size_t>(exchange));
    if (tally.rounds.size() <= rounds) tally.rounds.resize(rounds + 1);
    ++tally.rounds[rounds];
    all_rounds += rounds;
    all_messages += messages;
  }
  if (runs > 0) {
    tally.mean_rounds = static_cast<double>(all_rounds) / runs;
    tally.mean_messages = static_cast<double>(all_messages) / runs;
  }
  return tally;
}

const SpreadTrials::Outcome& SpreadTrials::outcome(std::size_t index) const {
  auto& [options, seed, rng, outcomes] = *latest_;
  if (seed != seed_ || options != options_) *latest_ = {options_, seed_, Generator{seed_}};
  while (outcomes.size() <= index) {
    DisseminationOptions each = options;
    each.exchange = all_exchanges[outcomes.size() % all_exchanges.size()];
    Dissemination spread{each};
    spread.inform_random(rng);
    const std::uint32_t rounds = spread.run_to_completion(rng);
    outcomes.push_back({rounds, spread.exchanges()});
  }
  return outcomes[index];
}

}  // namespace distributed::gossip
