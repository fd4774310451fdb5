#pragma once
// Computes a run in slices, between which the page can draw and take input. A slice is measured in
// work rather than time, so it ends at the same event on every machine.

#include <cstdint>
#include <memory>

#include "write_a_node/model/challenges.hpp"

namespace microsims::write_a_node_sim {

class SlicedRun : private workload::Program {
 public:
  /// A slice ends with the event that takes it to this cost. The unit is one call with a small message,
  /// and a slice takes about 40 ms in a page.
  static constexpr std::uint64_t slice_cost = 1000;

  SlicedRun(std::unique_ptr<workload::Program> program, workload::Trial trial);

  /// Computes one slice, and returns whether the run is over.
  bool advance();
  /// From 0 to 1. A run may end at any time.
  double progress() const;
  /// Whether another run has begun since. A page has one interpreter, so this one must then start over.
  bool is_interrupted() const;

  /// Computes whatever is left.
  Run finish() { return player_.finish(); }
  const workload::Scenario& scenario() const { return player_.scenario(); }

 private:
  workload::Effects handle(const workload::Call& call) override;

  std::unique_ptr<workload::Program> program_;
  std::unique_ptr<workload::Adversary> nemesis_;
  std::uint64_t number_;             // among the runs that have begun
  std::uint64_t cost_ = 0;           // of the current slice
  workload::ScenarioPlayer player_;  // last, because its constructor calls handle()
};

}  // namespace microsims::write_a_node_sim
