#pragma once
// Whether each puzzle can still be solved. Both start in term 1, so the term tells how many
// elections have been used.

#include "internal/raft_turns/raft_turns.hpp"

namespace microsims::election_story {

constexpr int longest_elections = 2, erase_elections = 3;

/// Whether a later election can be lost by a node whose log is longer than both others.
bool can_beat_longest_log(const distributed::raft_turns::Cluster& cluster);
/// Whether a committed entry can be overwritten once the current-term rule is off.
bool can_erase_committed(const distributed::raft_turns::Cluster& cluster);

}  // namespace microsims::election_story
