#pragma once
// Remembers which runs reached which situations, so that the search can go back to a rare one and
// try something else from there.
//
//   corpus.add(scenario, run, profile);
//   Scenario next = corpus.pick(rng);   // ends at the moment when it reached a rare situation
//
// A situation is a short sequence of events that doesn't depend on node names or exact times: the
// last few leaders and how far each one got, or a reply and how many leaders its request outlasted.
//
// Sources: R. Meng, G. Pîrlea, A. Roychoudhury and I. Sergey, "Greybox Fuzzing of Distributed
// Systems", CCS 2023; A. Ecoffet et al., "First Return, Then Explore", Nature 590, 2021.

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "../random/generator.hpp"
#include "scenario.hpp"
#include "traffic.hpp"

namespace distributed::workload {

class Corpus {
 public:
  /// Records the situations that `run`, the run of `scenario`, reached.
  void add(const Scenario& scenario, const Run& run, const TrafficProfile& profile);
  /// How many situations it knows.
  std::size_t size() const { return entries_.size(); }

  /// Picks a situation at random, favoring rare ones, and returns an earlier scenario cut off at
  /// the moment when it reached that situation. Faults that were active then keep their end times.
  /// Throws std::out_of_range if the corpus is empty.
  Scenario pick(Generator& rng) const;

 private:
  struct Entry {
    std::shared_ptr<const Scenario> scenario;  // the scenario that reaches the situation soonest
    Time at = 0;
    std::uint32_t visits = 0;
  };

  std::vector<Entry> entries_;
  std::map<std::uint64_t, std::size_t> places_;  // indexes into entries_, by situation code
};

}  // namespace distributed::workload
