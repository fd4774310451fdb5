#pragma once
// Plans runs that wait until a write is acknowledged, and strike in the next millisecond.
//
//   ambush.learn(scenario, run);  // of runs that passed
//   if (ambush.is_ready()) run_scenario(program, ambush.next(allowed, rng));
//
// A nemesis plans its faults without asking whether the program has promised anything yet. So a program
// that refuses every request until the faults are over has nothing to lose. But it can't pass without
// acknowledging one of the final operations. An ambush replays a run up to that reply, with those
// operations as part of its schedule, so the program can't tell that more is to come.
//
// A write here is any request that changes something, including a broadcast, an add or a new ID.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "../../random/generator.hpp"
#include "scenario.hpp"

namespace distributed::workload {

class Ambush {
 public:
  /// This many runs strike each of three nodes in each way.
  static constexpr std::uint32_t full_turn = 12;

  /// Keeps the start of a run, if it is worth continuing. Unless the nodes must replicate, that takes a
  /// run without faults in which they acknowledged no write before the final operations.
  void learn(const Scenario& scenario, const Run& run);
  bool is_ready() const { return !openings_.empty(); }
  /// The earliest time at which a run that it has kept could be struck, or 0.
  Time earliest() const;

  /// It must be ready.
  Scenario next(FaultKinds allowed, Generator rng);
  std::uint32_t runs() const { return runs_; }

  /// A scenario that ends right after a write was acknowledged.
  struct Opening {
    Scenario scenario;
    NodeId node;  ///< that acknowledged it
    std::uint32_t key;
  };

 private:
  std::vector<Opening> openings_;
  std::uint32_t runs_ = 0;
};

}  // namespace distributed::workload
