#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::clocks_sim {

const Narrator& narrator();

}  // namespace microsims::clocks_sim
