#pragma once
// What all the runs of a search show about a program, beyond their verdicts.

#include <array>
#include <vector>

#include "../../workload/run.hpp"

namespace distributed::workload {

class Survey {
 public:
  void learn(const Run& run);

  bool nodes_talk() const { return nodes_talk_; }
  bool uses_lin_kv() const { return uses_lin_kv_; }
  bool uses_seq_kv() const { return uses_seq_kv_; }
  /// The kinds of requests that never got served, and that a node answered directly with the error
  /// "not supported" at least once.
  std::vector<Operation::Kind> unhandled() const;

 private:
  bool nodes_talk_ = false, uses_lin_kv_ = false, uses_seq_kv_ = false;
  std::array<bool, Operation::cas + 1> was_unsupported_{}, was_served_{};
};

}  // namespace distributed::workload
