#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::ring_sim {

const Narrator& narrator();

}  // namespace microsims::ring_sim
