#include "paxos/model/duels.hpp"

#include <map>

#include "internal/paxos/duel_study.hpp"

namespace microsims::paxos_sim {

const std::vector<double>& duels_decided(int max_backoff_ms, int jitter_ms) {
  using distributed::simulation::milliseconds;
  // The chart asks in every frame, and the two sliders have only a few dozen combinations.
  static std::map<std::pair<int, int>, std::vector<double>> results;
  std::vector<double>& shares = results[{max_backoff_ms, jitter_ms}];
  if (shares.empty()) {
    shares = protocol::share_of_duels_decided(
        {.max_backoff = milliseconds(max_backoff_ms), .jitter = milliseconds(jitter_ms)},
        duel_count, milliseconds(duel_step_ms), duel_steps, distributed::Generator{1});
  }
  return shares;
}

}  // namespace microsims::paxos_sim
