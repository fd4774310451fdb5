#pragma once
// The experiment: many duels, with and without random backoff.

#include "paxos/model/model.hpp"

namespace microsims::paxos_sim {

constexpr int duel_count = 100, duel_step_ms = 50, duel_steps = 20;

/// The share of duels that have chosen a value after each step of time.
const std::vector<double>& duels_decided(int max_backoff_ms, int jitter_ms);

}  // namespace microsims::paxos_sim
