#pragma once

#include "stage/model/task.hpp"

namespace microsims::gossip_sim {

const tasks::Story& story();

}  // namespace microsims::gossip_sim
