#pragma once

#include "paxos/model/model.hpp"
#include "stage/model/narrator.hpp"

namespace microsims::paxos_sim {

const Narrator& narrator();

/// What a proposer is doing, in a few words.
std::string status_of(const Paxos& model, NodeId proposer);
/// The experiment's headline.
std::string duel_finding(const Paxos& model);

}  // namespace microsims::paxos_sim
