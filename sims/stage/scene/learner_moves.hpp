#pragma once
// What the learner has done in a run, in plain words, for the space-time diagram.

#include <string>
#include <vector>

#include "stage/session/session.hpp"

namespace microsims {

/// The commands that affected the scene, from when the model last started over until now.
std::vector<const Mark*> learner_moves(const Session& session);

/// "Crash Node 1", where the history says "Node 1 is up: off".
std::string move_name(const Session& session, const Mark& move);

/// Whether the move crashed a node, cut a link or interfered with a message.
bool is_fault_move(const Mark& move);

}  // namespace microsims
