#pragma once
// Helpers shared by the Split-Brain Scenario tests.

#include <catch2/catch_test_macros.hpp>

#include "../has_sentence.hpp"
#include "../play.hpp"
#include "split_brain_scenario/model/model.hpp"

namespace texts = microsims::split_brain_scenario_texts;

inline const microsims::Sim played_split_brain =
    play::sim_of_model<microsims::split_brain::SplitBrainScenario>("split-brain-scenario");

inline void play_to_conflict(microsims::split_brain::SplitBrainScenario& sim) {
  play::press_and_wait(sim, "partition", 20);
  play::press_and_wait(sim, "heal", 5);
  REQUIRE(sim.outcome().phase == microsims::split_brain::Phase::conflict);
}

inline std::string log_line(microsims::Text write, int balance,
                            microsims::Text form = texts::write_of) {
  return fill(form, {{"write", write}, {"balance", microsims::split_brain::money(balance)}});
}
