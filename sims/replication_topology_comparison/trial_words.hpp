#pragma once
// What a trial found, in words. The panels, the status line and screen readers all use these.

#include <string>

#include "replication_topology_comparison/trial.hpp"
#include "stage/model/metric.hpp"

namespace microsims {

/// The same thing for a wide panel and for a narrow one.
struct TwoWordings {
  std::string in_full{};
  std::string in_short{};
};

/// What a panel says under its nodes. A part is empty until the trial has got that far.
struct TrialResult {
  std::string value{};  // the headline without its words: "20 ms"
  TwoWordings headline{};
  TwoWordings copied{};  // only for a timed write
  TwoWordings reason{};
  Tone tone = Tone::plain;

  std::string as_sentences() const;
};

TrialResult result_of(const Trial& trial, Topology topology, Time now);
/// The status line while it runs.
std::string task_of(const Trial& trial);
/// The status line afterward: why the results differ, and why any of them contradicts its rating.
std::string finding_of(const Trial& trial);
/// Empty if no node is down.
std::string crashes_in_words(std::bitset<World::nodes> down);
/// The three results in one sentence, and then the finding.
std::string spoken_results_of(const Trial& trial);

}  // namespace microsims
