#pragma once
// Repeats a gossip run many times to measure how many rounds and messages it takes.
//
//   SpreadTrials trials;
//   trials.begin({.nodes = 12, .fanout = 2}, 42);
//   trials.tally(Exchange::push, 100).rounds[5];    // how many of 100 runs took 5 rounds
//
// Runs are simulated on demand. Copies of this object share a cache of the latest runs, so starting
// again with the same options and seed costs nothing.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "dissemination.hpp"

namespace distributed::gossip {

class SpreadTrials {
 public:
  struct Tally {
    /// rounds[r] is the number of runs that took r rounds.
    std::vector<std::uint32_t> rounds;
    std::optional<double> mean_rounds{}, mean_messages{};  ///< empty if there were no runs
  };

  /// Sets up runs for each kind of exchange. Throws as Dissemination's constructor does.
  void begin(const DisseminationOptions& options, std::uint64_t seed);
  void forget() { wanted_ = 0; }

  /// A suitable number of runs to show the distribution: 40 to 500, fewer when runs are expensive.
  /// It is 0 before begin() and after forget().
  std::uint32_t wanted() const { return wanted_; }

  /// The tally of the first `runs` runs with that kind of exchange.
  Tally tally(Exchange exchange, std::uint32_t runs) const;

 private:
  struct Outcome {
    std::uint32_t rounds;
    std::uint64_t messages;
  };
  struct Course {
    DisseminationOptions options{};
    std::uint64_t seed = 0;
    Generator rng{0};
    std::vector<Outcome> outcomes{};  // push, pull and push_pull for run 0, then run 1, ...
  };
  const Outcome& outcome(std::size_t index) const;

  std::shared_ptr<Course> latest_ = std::make_shared<Course>();
  DisseminationOptions options_;
  std::uint64_t seed_ = 0;
  std::uint32_t wanted_ = 0;
};

}  // namespace distributed::gossip
