#pragma once
// Looks for a failing run, one run at a time, and shrinks the first one that it finds.
//
//   SwarmSearch search(first, {.faults = allowed});
//   while (!search.done()) search.step(program);
//   if (const Scenario* failure = search.failure()) show(run_scenario(program, *failure));
//
//   the given scenario ──► a few small fault-free runs ──► longer and longer runs with a Nemesis
//
// Most lin-kv runs use a RoundNemesis instead, and about half of those continue an earlier run from
// a rare situation (corpus.hpp). The last runs are ambushes (ambush.hpp).
//
// Hitting a resource limit counts as a failure only in the small runs. In any other run it just
// makes the following runs shorter, because a correct program can be wasteful.

#include <cstdint>
#include <optional>

#include "../random/generator.hpp"
#include "ambush.hpp"
#include "corpus.hpp"
#include "shrinker.hpp"
#include "survey.hpp"

namespace distributed::workload {

/// Whether so many of a search's runs hit a limit that the program can't be called correct.
constexpr bool is_inconclusive(std::uint32_t cut_short, std::uint32_t runs) {
  return cut_short > runs / 10;
}

class SwarmSearch {
 public:
  struct Plan {
    FaultKinds faults{};       ///< the kinds of faults that the search may inject
    std::uint32_t runs = 300;  ///< the maximum number of runs, not counting ambushes
    /// The search skips ahead to the ambushes, if any, once the total effort_of() its runs reaches
    /// this budget, but not before it has made 12 runs.
    std::uint64_t effort = 300'000;
    Time longest = simulation::seconds(8);  ///< the duration of the longest schedule
  };

  /// `first` is run first. Later runs reuse its workload and limits, and derive their seeds from
  /// its seed.
  SwarmSearch(Scenario first, const Plan& plan);

  /// Makes at most one run. If the program throws, the search stays as it was.
  void step(Program& program);
  /// The halves of step(), for a caller that makes the runs, as with a ScenarioPlayer. next() gives
  /// the same trial until learn() has had its played scenario and its run, and nothing once the search
  /// is done. A trial is valid until the search changes.
  std::optional<Trial> next();
  void learn(Scenario scenario, Run run);
  bool done() const { return shrinker_ ? shrinker_->done() : !suspect_ && runs() >= planned(); }

  /// The smallest failing scenario so far, or null.
  const Scenario* failure() const { return shrinker_ ? &shrinker_->smallest() : nullptr; }
  /// The first scenario that passed with a remark.
  const std::optional<Scenario>& remarked() const { return remarked_; }

  /// How many runs it has made, not counting those for shrinking.
  std::uint32_t runs() const { return runs_ + ambush_.runs(); }
  /// An estimate of the final runs() if every run passes. It changes with the cost of the runs.
  std::uint32_t planned() const;
  /// The kinds of faults that the search has injected so far.
  FaultKinds tried() const { return tried_; }
  const Survey& survey() const { return survey_; }
  /// How many runs were cut short by a resource limit, and which limit the latest of them hit.
  std::uint32_t cut_short() const { return cut_short_; }
  Verdict::Kind limit() const { return limit_; }
  /// The scenario of the latest run that was cut short.
  const std::optional<Scenario>& last_cut_short() const { return last_cut_short_; }

 private:
  /// A run in which the cluster didn't serve requests in time, which may have been bad luck.
  struct Suspect {
    Scenario scenario;
    Run run;
    std::uint32_t repeats = 0;
  };

  std::uint32_t planned_before_ambushes() const;
  bool is_guided() const;
  bool is_next_small() const;
  bool is_next_ambush() const { return runs_ >= planned_before_ambushes(); }
  Trial explore(Generator rng) const;
  Trial plan_rounds(Scenario scenario, Generator& rng) const;
  void crash_minority(Scenario& scenario, Generator& rng) const;
  void learn_from_repeat(Suspect& suspect, const Run& run);

  Scenario first_;
  Plan plan_;
  Generator seeds_;
  std::uint32_t runs_ = 0, cut_short_ = 0;
  std::uint64_t effort_ = 0, effort_of_ambushes_ = 0;
  Verdict::Kind limit_ = Verdict::ok;
  FaultKinds tried_;
  TrafficProfile profile_;
  Corpus corpus_;
  Ambush ambush_;
  Survey survey_;
  std::optional<Suspect> suspect_;
  std::optional<Scenario> remarked_, last_cut_short_;
  std::optional<Shrinker> shrinker_;
};

}  // namespace distributed::workload
