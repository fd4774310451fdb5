#pragma once
// The summary of a run that heads the Trace tab.

#include <string>
#include <vector>

#include "write_a_node/model/model.hpp"

namespace microsims::write_a_node_sim {

struct Report {
  /// The same run without one kind of fault.
  struct Variant {
    std::string label, schedule;
  };

  std::string title, words;
  std::vector<std::string>
      notes{};  // what the failure needed or what the search tried, then advice
  std::vector<Variant> variants{};
};

/// The model must have a run.
Report report_of(const WriteANode& model);

/// Why the search that has just ended can say neither that the program passed nor that it failed.
/// Empty if it can, or if there was none.
std::string why_no_verdict(const WriteANode& model);

/// Names the handlers that the search has found to be missing. Empty if there are none.
std::string missing_handlers_of(const WriteANode& model);

/// Which faults a search that found nothing has tried, and what that does and doesn't prove.
std::string search_coverage(const WriteANode& model);

}  // namespace microsims::write_a_node_sim
