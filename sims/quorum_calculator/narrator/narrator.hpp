#pragma once

#include <string>

#include "quorum_calculator/model/model.hpp"
#include "stage/model/narrator.hpp"

namespace microsims::quorum_sim {

const Narrator& narrator();

/// How soon reads are fresh under the chosen latency model, in a sentence.
std::string freshness_finding(const QuorumCalculator& model);

}  // namespace microsims::quorum_sim
