#pragma once
// The search for a failing run, one run at a time, made of the core's SwarmSearches:
//
//   the run on screen ──► the standard search, from each of its seeds ──► a run that measures the goals
//
// The standard search depends only on the challenge, so a program that passes on a page also passes
// for whoever grades it. If the settings ask for more faults or nodes than it has, the first stage is
// a whole search with them. With Setup::seeds, there are only searches with the given settings.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "stage/text/json.hpp"
#include "workload/swarm_search.hpp"
#include "write_a_node/model/recorded_run.hpp"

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

/// Something that a grader should know about a program that passed.
struct Warning {
  const char* id;
  std::string words, advice;
};

/// The result of a search that found no bug.
struct Solved {
  std::uint32_t runs = 0;
  std::vector<Goal> goals{};          // three for each set
  Verdict::Kind limit = Verdict::ok;  // the last one that ended a run
  bool serves_requests = true;        // refusing them is fast and cheap, but meets no goal
  std::vector<Warning> warnings{};

  /// Whether it meets one whole set of goals.
  bool meets_goals() const;
};

class Search {
 public:
  /// A run that Run can repeat.
  struct Outcome {
    Setup setup;
    std::uint32_t seed;
  };

  Search(const Setup& setup, std::uint32_t seed);

  /// The run to make next, until learn() has had it. The last one is the outcome's.
  workload::Trial next();
  void learn(const workload::Scenario& scenario, Run run);
  bool done() const { return shown_ != nullptr; }

  /// How many runs it has made, not counting those for shrinking, and how many it expects to make.
  std::uint32_t tried() const;
  std::uint32_t planned() const;
  /// The kinds of faults in those runs.
  std::vector<workload::Fault::Kind> faults_tried() const;
  /// The types of requests for which the program has no handler.
  std::vector<std::string> missing_handlers() const;
  /// Whether it has found a failing run, which it then shrinks.
  bool is_shrinking() const { return swarm().failure() != nullptr; }

  /// When it is done: the run to show. It fails unless the program has solved the challenge, and
  /// has a remark if any run had one.
  const Outcome& outcome() const { return outcome_; }
  const std::shared_ptr<const RecordedRun>& shown() const { return shown_; }
  const std::optional<Solved>& solved() const { return solved_; }
  /// How many runs a limit ended, if it is done and none failed.
  std::uint32_t cut_short() const { return cut_short_; }
  /// Whether those are too many to call the program correct. The outcome is then one of them.
  bool is_inconclusive() const;

  /// Writes the members of `search` in state().
  void write(Json& json) const;

 private:
  const workload::SwarmSearch& swarm() const { return swarms_[current_]; }
  void show(const workload::Scenario& scenario);
  void measure(const workload::Scenario& scenario, const Run& run);

  Outcome outcome_;
  std::uint32_t seeds_;
  std::vector<workload::SwarmSearch>
      swarms_;  // the last `seeds_` of them differ only in their seeds
  std::size_t current_ = 0;
  std::uint32_t measured_operations_;
  std::optional<Solved> solved_;
  std::uint32_t cut_short_ = 0;
  bool is_measured_ = false;  // whether it has made all of its runs without a failure
  bool has_outcome_ = false;
  std::shared_ptr<const RecordedRun> shown_;
};

/// One kind of fault in a schedule. In a shrunk schedule, the failure needs each of them.
struct NeededFault {
  workload::Fault::Kind kind;
  std::size_t count;
  std::string without;  // the value of the setting `schedule` for the same run without them
};

std::vector<NeededFault> needed_faults(const Setup& setup);

}  // namespace microsims::write_a_node_sim
