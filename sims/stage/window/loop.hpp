#pragma once
// Calls Stage::frame with the browser's animation frames, and not while nothing changes.

#include "stage/window/stage.hpp"

namespace microsims {

/// Runs a stage; there is one. Returns at once.
void run_loop(Stage& stage);

}  // namespace microsims
