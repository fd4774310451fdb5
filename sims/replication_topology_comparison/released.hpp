#pragma once
// What only the links and embeds of earlier releases need.

#include "stage/model/sim.hpp"

namespace microsims::topology_sim {

Released released();

// These settings have moved out of Experiments, but still appear under the question that a link opens.
constexpr std::string_view leader_question_controls = "replication";
constexpr std::string_view conflicts_question_controls = "conflicts";
constexpr std::string_view quorum_question_controls = "w,r,write-to-all";

}  // namespace microsims::topology_sim
