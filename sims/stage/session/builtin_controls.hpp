#pragma once
// The controls that a session adds to those of its model:
//   every sim               reset, pause, time-back, time-on (forward), time (the slider), other-run
//   sims with messages      diagram (the Messages panel), drop, delay, duplicate
//   sims with experiments   explore (the Experiments panel), question, step, speed

#include "stage/session/session.hpp"

namespace microsims {

/// Declares the session's built-in controls, in place of any earlier ones. They keep references to it.
void declare_builtin_controls(Session& session);

}  // namespace microsims
