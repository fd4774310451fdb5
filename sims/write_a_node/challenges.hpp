#pragma once
// The five challenges, and what a person can set for a run of one.

#include <algorithm>
#include <cstdint>
#include <string>

#include "stage/model/control.hpp"
#include "workload/run.hpp"
#include "write_a_node/texts.hpp"

namespace microsims::write_a_node_sim {

namespace texts = write_a_node_texts;
namespace workload = distributed::workload;
using distributed::simulation::NodeId;
using distributed::simulation::Time;
using workload::Operation;
using workload::Run;
using workload::Verdict;

using Challenge = workload::Workload;

inline constexpr Named challenges[] = {{"echo", texts::echo},
                                       {"unique-ids", texts::unique_ids},
                                       {"broadcast", texts::broadcast},
                                       {"counter", texts::counter},
                                       {"register", texts::one_copy}};

struct Setup {
  Challenge challenge = Challenge::unique_ids;
  std::uint32_t nodes = 3, operations = 12;
  bool lose = false, cut = false, restart = false;

  workload::Settings settings(std::uint64_t seed) const {
    return {.workload = challenge,
            .nodes = nodes,
            .operations = operations,
            .lose = lose,
            .cut = cut,
            .restart = restart,
            .seed = seed,
            // Maelstrom gives ten seconds. A few nodes need less, and nobody likes to wait.
            .recovery = distributed::simulation::seconds(nodes > 5 ? 10 : 5),
            // A few nodes that send so much are in a flood: it is stopped sooner.
            .limits = {.messages = std::max(20'000u, 2400 * nodes)}};
  }
};

constexpr std::uint32_t most_operations = 100;

/// What a challenge asks for, beside right answers.
struct Demands {
  Text task;
  bool Setup::*fault;       // the one that is tried first
  bool lose, cut, restart;  // all that a solution must survive
  std::uint32_t nodes;      // of the run without faults in which the goals are measured
  double messages, median_ms,
      slowest_ms;  // a program stays below these; messages for each operation
};

// Broadcast has the goals of fly.io/dist-sys/3d.
inline constexpr Demands demands[] = {
    {texts::task_echo, &Setup::restart, false, true, true, 3, 1, 100, 100},
    {texts::task_unique_ids, &Setup::restart, false, true, true, 3, 1, 100, 100},
    {texts::task_broadcast, &Setup::cut, true, true, false, 25, 30, 400, 600},
    {texts::task_counter, &Setup::cut, false, true, false, 3, 5, 100, 100},
    {texts::task_register, &Setup::cut, false, true, false, 3, 10, 500, 1000}};

/// Broadcast's second set of goals, from fly.io/dist-sys/3e: fewer messages, and more time.
inline constexpr double thrifty_messages = 20, thrifty_median_ms = 1000, thrifty_slowest_ms = 2000;

constexpr const Demands& demands_of(Challenge challenge) {
  return demands[static_cast<std::size_t>(challenge)];
}

constexpr std::int64_t whole_ms(Time time) {
  return time / 1000;
}

}  // namespace microsims::write_a_node_sim
