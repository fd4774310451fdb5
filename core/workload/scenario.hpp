#pragma once
// Runs a program through an explicit schedule, and judges it (judge.hpp).
//
//   const Run run = run_scenario(program, {.settings = {.workload = Workload::lin_kv},
//                                          .schedule = *parse_schedule(text)});
//
// run_workload does the same with scenario_for(settings).

#include <memory>

#include "schedule.hpp"

namespace distributed::workload {

struct Scenario {
  /// `schedule` overrides the operations, faults, duration, delay and jitter of these settings.
  /// Requests that don't belong to the workload are ignored, as are requests and faults that name a
  /// nonexistent node.
  Settings settings{};
  Schedule schedule{};
  /// If true, a minority of a lin-kv cluster may stay crashed, and the rest must serve a read and a
  /// write within Settings::recovery after the schedule ends and any delayed messages have arrived.
  bool must_replicate = false;
  /// Which services the nodes may use. A message to another one fails the run.
  bool has_lin_kv = true;
  bool has_seq_kv = true;

  bool operator==(const Scenario&) const = default;
};

/// What run_workload plays. Throws std::invalid_argument if a setting is outside its range.
Scenario scenario_for(const Settings& settings);

/// Throws std::invalid_argument if a setting is outside its range, a time is negative or over a
/// year, or a fault ends before it begins or names the wrong number of nodes.
Run run_scenario(Program& program, const Scenario& scenario);

class Adversary {
 public:
  virtual ~Adversary() = default;
  /// Called for each message as it is sent. It may add future requests and faults to the schedule,
  /// and may end a fault earlier, as long as the new end is still in the future.
  virtual void watch(const Message& message, Schedule& schedule) = 0;
};

/// Lets the nemesis change the schedule as it watches the run. Afterward, the scenario gives the
/// same run without the nemesis.
Run run_scenario(Program& program, Scenario& scenario, Adversary& nemesis);

/// A run that a search wants made.
struct Trial {
  Scenario scenario{};
  std::unique_ptr<Adversary> nemesis{};  ///< may be null
};

/// What run_scenario does, one event at a time, for a caller that can't wait for a whole run.
///
///   ScenarioPlayer player(program, scenario);
///   while (!player.done()) player.step();
///   const Run run = player.finish();
class ScenarioPlayer {
 public:
  /// The program and the nemesis must outlive this object. Throws as run_scenario does.
  ScenarioPlayer(Program& program, Scenario scenario, Adversary* nemesis = nullptr);
  ~ScenarioPlayer();

  /// Handles one event, unless the run is over.
  void step();
  bool done() const;
  /// The simulated time that the run has reached.
  Time now() const;
  /// Plays whatever is left, and judges the run. Call it once.
  Run finish();
  /// After finish(), it includes what the nemesis added.
  const Scenario& scenario() const { return scenario_; }

 private:
  class Player;

  Scenario scenario_;
  Adversary* nemesis_;
  Run run_;
  std::unique_ptr<Player> player_;
  std::size_t watched_ = 0;  // how many messages the nemesis has seen
};

/// Roughly what the run cost, in units of one call of the program with a small message. Unlike
/// time, it is the same on every machine.
std::uint64_t effort_of(const Run& run);

}  // namespace distributed::workload
