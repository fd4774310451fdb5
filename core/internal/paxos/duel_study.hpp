#pragma once
// Measures how long two dueling proposers take to get a value chosen.

#include <vector>

#include "cluster.hpp"

namespace distributed::paxos {

/// Runs `duels` duels. Element i is the fraction of them in which a value is chosen by time i ×
/// `step`, for i from 0 to `steps`.
std::vector<double> share_of_duels_decided(const Options& options, int duels, Time step,
                                           std::size_t steps, Generator rng);

}  // namespace distributed::paxos
