#pragma once

#include "stage/model/narrator.hpp"

namespace microsims::split_brain {

const Narrator& narrator();

}  // namespace microsims::split_brain
