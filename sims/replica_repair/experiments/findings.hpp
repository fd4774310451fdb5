#pragma once
// The experiments' findings, shared by their figures and the screen reader text.

#include <string>

#include "replica_repair/texts.hpp"

namespace microsims::repair_experiments {

constexpr int tree_levels = 10, table_rows = 100000, stale_rows = 1000;

/// The hashes that two replicas send to find this many differing rows, averaged over several runs.
double mean_hashes_sent(double differing);

std::string tree_finding();
std::string read_finding();

}  // namespace microsims::repair_experiments
