#pragma once

#include "stage/model/task.hpp"

namespace microsims {

const tasks::Story& leader_election_story();

}  // namespace microsims
