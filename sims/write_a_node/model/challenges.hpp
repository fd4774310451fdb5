#pragma once
// The challenges, and the settings for a run.

#include <algorithm>
#include <cstdint>
#include <string>

#include "stage/model/control.hpp"
#include "workload/scenario.hpp"
#include "write_a_node/texts.hpp"

namespace microsims::write_a_node_sim {

namespace texts = write_a_node_texts;
namespace workload = distributed::workload;
using distributed::simulation::NodeId;
using distributed::simulation::Time;
using workload::Operation;
using workload::Run;
using workload::Verdict;

/// The first five are the core's workloads. Raft is lin_kv with more faults and a deadline for recovery.
enum class Challenge : std::uint8_t { echo, unique_ids, broadcast, g_counter, lin_kv, raft };

constexpr workload::Workload workload_of(Challenge challenge) {
  return static_cast<workload::Workload>(std::min(challenge, Challenge::lin_kv));
}

inline constexpr Named challenges[] = {
    {"echo", texts::echo},       {"unique-ids", texts::unique_ids}, {"broadcast", texts::broadcast},
    {"counter", texts::counter}, {"register", texts::one_copy},     {"raft", texts::raft}};

/// The mistake that is planted in Raft's starter program. The labels don't give it away.
enum class Hunt : std::uint8_t { none, stale_read, double_vote, log_check, early_reply, old_term };

inline constexpr Named hunts[] = {{"none", texts::hunt_none},     {"stale-read", texts::hunt_1},
                                  {"double-vote", texts::hunt_2}, {"log-check", texts::hunt_3},
                                  {"early-reply", texts::hunt_4}, {"old-term", texts::hunt_5}};

/// What a program is written for. Each exercise has its own starter program.
struct Exercise {
  Challenge challenge = Challenge::unique_ids;
  Hunt hunt = Hunt::none;

  bool operator==(const Exercise&) const = default;
};

/// The names of the kinds of faults in state(), in the order of workload::Fault::Kind.
inline constexpr const char* fault_ids[] = {"loss",  "partition", "restart", "link",
                                            "delay", "skew",      "crash"};

/// The value of the setting `schedule` for an ordinary run.
inline constexpr const char* no_schedule = "none";

struct Setup {
  Challenge challenge = Challenge::unique_ids;
  std::uint32_t nodes = 3, operations = 12;
  bool lose = false, cut = false, restart = false;
  Hunt hunt = Hunt::none;
  /// How many seeds to search from, starting at the run's. 0 asks for the standard search (search.hpp).
  std::uint32_t seeds = 0;
  /// The text of a workload::Schedule, which takes the place of `operations` and the three faults.
  std::string schedule = no_schedule;

  Exercise exercise() const {
    return {challenge, challenge == Challenge::raft ? hunt : Hunt::none};
  }
  bool has_schedule() const { return schedule != no_schedule; }

  /// What Run does.
  workload::Scenario scenario(std::uint64_t seed) const;
  /// The same run with the nodes' states, for the screen.
  workload::Scenario observed_scenario(std::uint64_t seed) const;
  /// The same run as a search makes it. A service never fails, so a program can't leave its work to one.
  workload::Scenario scenario_for_search(std::uint64_t seed) const;
};

constexpr std::uint32_t most_operations = 100;

/// What a challenge asks for, besides correct replies.
struct Demands {
  Text task;
  bool lose, cut, restart;  // what a solution must survive, besides late messages and skewed clocks
  std::uint32_t nodes;      // of the run without faults in which the goals are measured
  double messages, median_ms,
      slowest_ms;  // upper bounds; `messages` is per operation
};

// Broadcast has the goals of fly.io/dist-sys/3d.
inline constexpr Demands demands[] = {{texts::task_echo, false, true, false, 3, 1, 100, 100},
                                      {texts::task_unique_ids, false, true, true, 3, 1, 100, 100},
                                      {texts::task_broadcast, true, true, false, 25, 30, 400, 600},
                                      {texts::task_counter, false, true, false, 3, 5, 100, 100},
                                      {texts::task_register, false, true, false, 3, 10, 500, 1000},
                                      {texts::task_raft, true, true, true, 3, 20, 800, 1500}};

/// Broadcast's second set of goals, from fly.io/dist-sys/3e: fewer messages, and more time.
inline constexpr double low_traffic_messages = 20, low_traffic_median_ms = 1000,
                        low_traffic_slowest_ms = 2000;

constexpr const Demands& demands_of(Challenge challenge) {
  return demands[static_cast<std::size_t>(challenge)];
}

constexpr std::int64_t whole_ms(Time time) {
  return time / 1000;
}

}  // namespace microsims::write_a_node_sim
