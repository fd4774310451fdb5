#pragma once
// A nemesis (fault injector) for the lin-kv workload that works in rounds. A round begins when a
// leader takes over (traffic.hpp), or when the same leader has lasted for a while.
//
//   RoundNemesis nemesis(nodes, allowed, profile, Generator{seed});
//   nemesis.extend(scenario.schedule, seconds(5));
//   const Run run = run_scenario(program, scenario, nemesis);
//
// In each round it decides how far the leader gets: whether it has a request to work on, and
// whether its messages are delivered and acknowledged before it is cut off or restarted. A
// partition lasts until the next round replaces it. Bugs that take several changes of leader need
// such a chain of exact steps, which independent faults almost never produce.
//
// In some runs it instead splits the network into two sides that share only one node, the bridge,
// and usually restarts that node when it starts sending a message type. Only the bridge's disk then
// keeps the sides consistent.
//
// Source: S. Bano et al., "Twins: BFT Systems Made Robust", OPODIS 2021, for a partition per round.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "dice.hpp"
#include "scenario.hpp"
#include "traffic.hpp"

namespace distributed::workload {

class RoundNemesis : public Adversary, private Dice {
 public:
  /// `profile` must outlive this object.
  RoundNemesis(std::uint32_t nodes, FaultKinds allowed, const TrafficProfile& profile,
               Generator rng);

  /// Lengthens the schedule by `by`. The nemesis acts only in the new part. If the schedule's
  /// duration was 0, this also picks its delay and jitter. Call it once. Throws
  /// std::invalid_argument if a time is negative or over a year.
  void extend(Schedule& schedule, Time by);
  void watch(const Message& message, Schedule& schedule) override;

 private:
  /// What it does when a node starts sending a type of message other than the heartbeat.
  enum class Reaction : std::uint8_t { none, restart, cut_link, delay };

  void play_round(NodeId leader, Time now, Schedule& schedule);
  void play_bridge_round(NodeId leader, Time now, Schedule& schedule);
  void react(const Message& message, Schedule& schedule);
  void build_bridge(Schedule& schedule);
  void heal(Schedule& schedule, Time at) const;
  void restart(Schedule& schedule, NodeId node, Time at, Time downtime) const;
  void add_fault(Schedule& schedule, Fault fault) const;
  void ask(Schedule& schedule, NodeId node, Time at, bool reads);
  void ask_everyone(Schedule& schedule, Time at);

  FaultKinds allowed_;
  Onsets onsets_;
  Time from_ = 0, trip_ = 0;
  Time next_round_ = 0;  // when the next round is due; a takeover starts one sooner
  std::uint32_t last_value_ = 0;
  std::uint32_t at_once_percent_ = 0, asks_percent_ = 0, restarts_percent_ = 0;
  std::uint32_t reactions_percent_ = 0, probes_percent_ = 0, cas_percent_ = 0, keys_ = 1;
  std::optional<NodeId> bridge_;
  std::map<std::string, Reaction, std::less<>> reactions_;
};

}  // namespace distributed::workload
