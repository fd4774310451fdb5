#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::election_sim {

const Narrator& narrator();

}  // namespace microsims::election_sim
