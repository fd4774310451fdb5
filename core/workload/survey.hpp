#pragma once
// What all the runs of a search show about a program, beyond their verdicts.

#include <array>
#include <vector>

#include "run.hpp"

namespace distributed::workload {

class Survey {
 public:
  void learn(const Run& run);

  /// The kinds of requests that never got served, and that a node answered directly with the error
  /// "not supported" at least once.
  std::vector<Operation::Kind> unhandled() const;

 private:
  std::array<bool, Operation::cas + 1> was_unsupported_{}, was_served_{};
};

}  // namespace distributed::workload
