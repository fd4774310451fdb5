#pragma once
// The scene's layout and parts, for the story and the view to agree on.

#include "stage/model/staging.hpp"

namespace microsims::two_phase_commit_sim {

enum class Layout { bank };

enum class Part {
  victim  ///< the customer whose account is locked, or whose deposit was lost
};

}  // namespace microsims::two_phase_commit_sim
