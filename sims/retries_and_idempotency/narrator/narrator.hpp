#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::retries_sim {

const Narrator& narrator();

}  // namespace microsims::retries_sim
