#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::repair_sim {

const Narrator& narrator();

}  // namespace microsims::repair_sim
