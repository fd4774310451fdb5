#pragma once
// The cluster and the experiments in sentences, for screen readers.

#include <string>

#include "leader_election/model/model.hpp"

namespace microsims::election_sim {

/// "Node 2"
std::string called(NodeId node);
/// Who leads, or why nobody does.
News headline(const LeaderElection& model);
std::string describe(const LeaderElection& model);
std::string describe_experiments(const LeaderElection& model);

}  // namespace microsims::election_sim
