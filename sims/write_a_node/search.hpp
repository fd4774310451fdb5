#pragma once
// "Find a Run That Breaks It", one run at a time.
//
//   the faults as they are set ──► the challenge's main fault ──► all its faults ──► the goals
//
// The first failure ends it. Faults come one after the other, so that a program is not shown with a fault
// that has nothing to do with its failure. One last run measures the goals.

#include <algorithm>
#include <optional>
#include <vector>

#include "write_a_node/challenges.hpp"

namespace microsims::write_a_node_sim {

struct Goal {
  const char* id;
  Text label;
  double value, below;
  bool in_ms;

  bool met() const { return value < below; }
  /// Its value or its bound, with the unit.
  std::string text_of(double figure) const;
};

/// What a search tells of a program that it could not break.
struct Solved {
  std::uint32_t runs = 0;
  std::vector<Goal> goals{};  // three for each set

  /// Whether it meets one whole set of goals.
  bool meets_goals() const;
};

class Search {
 public:
  Search(const Setup& setup, std::uint32_t seed);

  /// Makes one run, unless it is done.
  void step(workload::Program& program);
  bool done() const { return outcome_.has_value(); }

  /// How many runs it has made, and how many it makes if all pass.
  std::uint32_t tried() const { return std::min(runs_, planned()); }
  std::uint32_t planned() const;
  /// Whether it has a failing run, and looks for a shorter one.
  bool shortens() const { return failures_.found().has_value(); }

  /// When it is done: the run to show. It fails unless the program has solved the challenge, and
  /// has a remark if any run had one.
  const workload::Settings& outcome() const { return *outcome_; }
  const std::optional<Solved>& solved() const { return solved_; }

 private:
  struct Stage {
    workload::Settings settings;
    std::uint32_t seeds;
  };

  static std::vector<Stage> stages_for(Setup setup, std::uint32_t seed);
  void measure(workload::Program& program);

  std::vector<Stage> stages_;
  std::size_t stage_ = 0;
  workload::FailureSearch failures_;  // of that stage
  std::uint32_t runs_ = 0;
  std::optional<workload::Settings> outcome_, remarked_;
  std::optional<Solved> solved_;
};

}  // namespace microsims::write_a_node_sim
