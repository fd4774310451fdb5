#pragma once
// The random choices made before a run starts: the clients' operations and the faults.
//
//   Generator rng{settings.seed};
//   for (const Fault& fault : plan_faults(settings, rng.split())) schedule(fault);

#include <algorithm>
#include <string>
#include <vector>

#include "../random/generator.hpp"
#include "run.hpp"

namespace distributed::workload {

constexpr Time millisecond = 1000;

/// Rounds up to a whole number of milliseconds. Later times count as end_of_time.
constexpr Time rounded_up(Time time) {
  const Time whole = (std::min)(time, simulation::end_of_time) / millisecond * millisecond;
  return whole < time ? whole + millisecond : whole;
}

/// Draws a time uniformly from the whole milliseconds between `low` and `high`, inclusive. Both
/// bounds are rounded down first. This and the functions below throw std::invalid_argument for a
/// range that is empty or longer than 2^32 ms, or a setting outside its range.
Time time_between(Generator& rng, Time low, Time high);

struct PlannedOperation {
  Time at = 0;
  NodeId node = 0;
  Operation::Kind kind = Operation::echo;
};

/// The clients' operations, in order of time. The nodes take turns in random order, so that even a
/// short run reaches all of them.
std::vector<PlannedOperation> plan_operations(const Settings& settings, Generator rng);

/// The faults, in order of start time. All of them end within `settings.duration`. Turning one kind
/// on or off doesn't change the others. A run with a single node gets no partition and no message
/// loss.
std::vector<Fault> plan_faults(const Settings& settings, Generator rng);

/// The kind of request that every node gets at the end of a run.
Operation::Kind final_kind(Workload workload);

/// Maelstrom's default topology as JSON: each node's neighbors in a square grid, filled row by row.
std::string grid_topology(std::uint32_t nodes);

}  // namespace distributed::workload
