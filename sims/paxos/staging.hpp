#pragma once
// The scene's layout and parts, for the story and the view to agree on.

#include "stage/model/staging.hpp"

namespace microsims::paxos_sim {

enum class Layout { seat };

enum class Part {
  requests_of_a,  ///< even before its first ballot, which the first delivery starts
  requests_of_b
};

}  // namespace microsims::paxos_sim
