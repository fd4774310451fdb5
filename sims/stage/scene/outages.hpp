#pragma once
// Works out from a run's record when a node was down, so that its lane can be shaded.

#include <optional>
#include <string_view>
#include <vector>

#include "stage/session/session.hpp"

namespace microsims {

struct LaneOutage {
  Milliseconds from;
  std::optional<Milliseconds> to;  // unset if the node is still down
};

/// Whether the control crashes, pauses or restarts the node with this name.
bool stops_or_starts(const Control& control, std::string_view name);

/// A lane's outages up to the current time. `name` is the lane's name.
std::vector<LaneOutage> outages_of(const Session& session, int lane, std::string_view name);

}  // namespace microsims
