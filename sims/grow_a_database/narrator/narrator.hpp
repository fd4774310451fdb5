#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::growth_sim {

const Narrator& narrator();

}  // namespace microsims::growth_sim
