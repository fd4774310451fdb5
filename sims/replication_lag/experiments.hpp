#pragma once
// The figures under Experiments.

#include <array>

#include "stage/model/sim.hpp"

namespace microsims {

extern const std::array<Question, 4> replication_lag_questions;

}  // namespace microsims
