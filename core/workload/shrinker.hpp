#pragma once
// Makes a failing scenario smaller, one run at a time, until nothing more can be removed or its
// effort budget is spent. It doesn't shrink a run that hit a resource limit or an internal error.
//
//   Shrinker shrinker(scenario, run);
//   while (!shrinker.done()) shrinker.step(program);
//   show(shrinker.smallest());
//
// It keeps a change if the run still fails with the same kind of verdict. An error in the program
// must also stay the same error on the same line.
//
// Source: A. Zeller and R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE
// TSE 28(2), 2002.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "scenario.hpp"

namespace distributed::workload {

class Shrinker {
 public:
  /// `failure` is the failed run of `scenario`.
  Shrinker(Scenario scenario, const Run& failure);

  /// Makes one run, unless there is nothing left to try.
  void step(Program& program);
  /// The halves of step(), for a caller that makes the runs. next() gives the same scenario until
  /// learn() has had its run, and nothing once there is nothing left to try.
  std::optional<Scenario> next();
  void learn(Scenario candidate, const Run& run);
  bool done() const { return done_; }
  const Scenario& smallest() const { return smallest_; }

 private:
  bool next_pass();
  bool is_same_failure(const Verdict& verdict) const;

  Scenario smallest_;
  Verdict failure_;
  std::size_t pass_ = 0, index_ = 0;
  std::size_t block_ = 0;  // how many items the pass removes at once
  bool improved_ = false;  // whether the current cycle through the passes has kept a change
  bool done_ = false;
  std::uint64_t effort_ = 0;
  std::set<std::string> tried_;
};

}  // namespace distributed::workload
