#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::levels_sim {

const Narrator& narrator();

}  // namespace microsims::levels_sim
