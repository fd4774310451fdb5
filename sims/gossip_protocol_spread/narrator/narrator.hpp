#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::gossip_sim {

const Narrator& narrator();

}  // namespace microsims::gossip_sim
