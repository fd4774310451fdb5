#pragma once
// A run as a plain value, which outlives its model, and the settings that the next run takes from it.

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

/// Whether this is a setting with Effect::replays_moves. `control` may be null.
bool is_replaying_setting(const Control* control);
/// Whether Reset keeps the control's value: it is a setting, or a parameter of an experiment.
bool survives_reset(const Control& control);

/// Which of the learner's values the next run starts with. In a replay, a change to any of the others is
/// a move, and keeps its place.
enum class Carry { all_settings, replaying_settings };

/// Writes into `next` the values that the learner has chosen by the end of `run`, whose model is `model`.
void carry_settings(const RunRecipe& run, const Model& model, Carry which, InitialSettings& next);

}  // namespace microsims
