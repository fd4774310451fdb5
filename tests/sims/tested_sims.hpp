#pragma once
// The sims that the tests of all sims go through: all of them, or the one that ONLY_SIM names: quorum-calculator.

#include <cstdlib>
#include <stdexcept>
#include <string>
#include <vector>

#include "stage/model/sim.hpp"

namespace microsims {

inline std::vector<const Sim*> tested_sims() {
  const char* only = std::getenv("ONLY_SIM");
  if (!only) return all_sims();
  if (const Sim* sim = find_sim(only)) return {sim};
  throw std::runtime_error(std::string{"ONLY_SIM: there is no sim '"} + only + "'");
}

}  // namespace microsims
