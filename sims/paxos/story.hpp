#pragma once

#include "stage/model/task.hpp"

namespace microsims::paxos_sim {

const tasks::Story& story();

}  // namespace microsims::paxos_sim
