#pragma once

#include "stage/model/task.hpp"

namespace microsims::ring_sim {

const tasks::Story& story();

}  // namespace microsims::ring_sim
