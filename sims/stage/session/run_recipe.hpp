#pragma once
// A run as a plain value, which outlives its model, and the runs that can be derived from it.

#include <string>
#include <vector>

#include "stage/model/sim.hpp"
#include "stage/session/initial_settings.hpp"
#include "stage/timeline/timeline.hpp"

namespace microsims {

struct RunRecipe {
  InitialSettings settings{};
  std::vector<TimedCommand> moves{};
  Milliseconds end = 0ms;
};

/// Whether Reset keeps the control's value: it is a setting, or a parameter of an experiment.
bool survives_reset(const Control& control);

/// Which of the learner's values the next run starts with. In a replay, a change to any of the others is
/// a move, and keeps its place.
enum class Carry { all_settings, replaying_settings };

/// Writes into `next` the values that the learner has chosen by the end of `run`, whose model is `model`.
void carry_settings(const RunRecipe& run, const Model& model, Carry which, InitialSettings& next);

/// The moves that a replay couldn't make.
struct SkippedMoves {
  int count = 0;
  std::string first{};  // as the history lists it
};

/// Makes the moves of `original` in `replay`, a new run with other settings. A move waits
/// for the sim to come to rest if the learner did.
SkippedMoves replay_moves(const Sim& sim, const RunRecipe& original, Timeline& replay);

}  // namespace microsims
