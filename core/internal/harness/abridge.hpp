#pragma once
// Shortens the transcript of a long run.

#include <string>
#include <string_view>

namespace distributed::simulation {

/// Keeps the start and the end, and every operation, fault and finding in between. Each gap says
/// how many lines are left out.
std::string abridged(std::string_view transcript);

}  // namespace distributed::simulation
