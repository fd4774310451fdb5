#pragma once
// How long everything takes, in protocol time.

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {

using simulation::seconds, simulation::to_seconds;

// Each replica waits `stagger` longer than the previous one, which leaves that one enough time to
// request votes, collect them and announce the result.
constexpr Time shortest_link = seconds(0.8), longest_link = seconds(0.95);
constexpr Time shortest_client_link = seconds(0.9), longest_client_link = seconds(1.1);
constexpr Time stagger = seconds(3);
constexpr Time answer_timeout = seconds(2), fencing_delay = seconds(2), repeat_after = seconds(2);
static_assert(3 * longest_link < stagger && 2 * longest_link < answer_timeout);
static_assert(2 * longest_link < repeat_after);

// After Partition Network, the clients wait for a new leader, but at most this long past the timeout.
constexpr Time longest_election = seconds(4);
// A new leader has the stage to itself for this long.
constexpr Time pause_after_election = seconds(1.5);
constexpr Time pause_between_writes = seconds(0.6);

}  // namespace microsims::split_brain
