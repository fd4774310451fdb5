#pragma once
// Plans ambushes: runs that inject a fault in the millisecond after a write is acknowledged.
//
//   ambush.learn(scenario, run);  // call this for runs that passed
//   if (ambush.is_ready()) run_scenario(program, ambush.next(allowed, rng));
//
// A nemesis plans its faults without checking whether the program has acknowledged anything yet. So
// a program that rejects every request until the faults are over has no data to lose. But it can't
// pass without acknowledging one of the final operations. An ambush replays a run up to that reply,
// with those operations as part of its schedule, so the program can't tell that a fault is coming.
//
// A write here is any request that changes something, including a broadcast, an add or a new ID.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "../random/generator.hpp"
#include "scenario.hpp"

namespace distributed::workload {

class Ambush {
 public:
  /// The number of runs that it takes to try each of the four attacks on each of three nodes.
  static constexpr std::uint32_t full_turn = 12;

  /// Saves the start of a run if it is worth continuing. Unless the nodes must replicate, only a
  /// fault-free run with no acknowledged write before the final operations qualifies.
  void learn(const Scenario& scenario, const Run& run);
  bool is_ready() const { return !openings_.empty(); }
  /// The earliest time at which any saved run could be attacked, or 0 if none is saved.
  Time earliest() const;

  /// The next scenario to run. Throws std::out_of_range unless is_ready().
  Scenario next(FaultKinds allowed, Generator rng);
  std::uint32_t runs() const { return runs_; }

  /// A scenario that ends right after a write was acknowledged.
  struct Opening {
    Scenario scenario;
    NodeId node;  ///< the node that acknowledged the write
    std::uint32_t key;
  };

 private:
  std::vector<Opening> openings_;
  std::uint32_t runs_ = 0;
};

}  // namespace distributed::workload
