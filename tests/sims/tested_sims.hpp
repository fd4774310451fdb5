#pragma once
// The sims that the shared tests go through: all of them, unless ONLY_SIM is a sim's id or `specified`.

#include <cstdlib>
#include <stdexcept>
#include <string>
#include <vector>

#include "stage/model/sim.hpp"

namespace microsims {

inline std::vector<const Sim*> tested_sims() {
  const char* only = std::getenv("ONLY_SIM");
  if (!only) return all_sims();
  if (std::string{only} == "specified") {
    std::vector<const Sim*> sims = all_sims();
    std::erase_if(sims, [](const Sim* sim) { return !sim->is_specified; });
    return sims;
  }
  if (const Sim* sim = find_sim(only)) return {sim};
  throw std::runtime_error(std::string{"ONLY_SIM: there is no sim '"} + only + "'");
}

}  // namespace microsims
