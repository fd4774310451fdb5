#pragma once
// The experiments' findings, shared by their figures and the screen reader text.

#include <string>

#include "replica_repair/texts.hpp"

namespace microsims::repair_experiments {

constexpr int tree_levels = 10, table_rows = 100000, stale_rows = 1000;

struct MechanismRow {
  Text name, trigger, coverage;
};
constexpr MechanismRow mechanisms[] = {
    {replica_repair_texts::keep_hints, replica_repair_texts::hints_trigger,
     replica_repair_texts::hints_coverage},
    {replica_repair_texts::repair_reads, replica_repair_texts::reads_trigger,
     replica_repair_texts::reads_coverage},
    {replica_repair_texts::anti_entropy, replica_repair_texts::trees_trigger,
     replica_repair_texts::trees_coverage}};

/// The hashes that two replicas send to find this many differing rows, averaged over several runs.
double mean_hashes_sent(double differing);

std::string tree_finding();
std::string read_finding();

}  // namespace microsims::repair_experiments
