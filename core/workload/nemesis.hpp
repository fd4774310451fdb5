#pragma once
// Generates the requests and faults for one run of a search. "Nemesis" is Jepsen's name for a fault
// injector.
//
//   Nemesis nemesis(workload, nodes, allowed, size, Generator{seed});
//   Scenario scenario{settings, nemesis.plan()};
//   const Run run = run_scenario(program, scenario, nemesis);
//
// Each nemesis leaves out some kinds of faults and requests altogether, and uses others heavily. A
// uniform mix would hide bugs, because one fault tends to wipe out the state that another needs.
//
// Some faults are planned in advance. Others are reactions to what a node sends, since the moment
// after a vote or a reply is short, and random timing rarely hits it. The nemesis knows nothing
// about the protocol: for each type of message that it sees, it picks a reaction at random and
// sticks to it. It may also keep isolating the node that sends the most, which is likely to be a
// leader.
//
// Source: A. Groce, C. Zhang, E. Eide, Y. Chen and J. Regehr, "Swarm Testing", ISSTA 2012.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "dice.hpp"
#include "scenario.hpp"

namespace distributed::workload {

class Nemesis : public Adversary, private Dice {
 public:
  /// `longest` bounds the duration, and with it the number of requests. Throws
  /// std::invalid_argument unless nodes >= 2 and `longest` is 6 ms to a day.
  Nemesis(Workload workload, std::uint32_t nodes, FaultKinds allowed, Time longest, Generator rng);

  /// The part of the schedule that is known in advance. Call it once.
  Schedule plan();
  void watch(const Message& message, Schedule& schedule) override;

 private:
  enum class Crash : std::uint8_t { none, sender, receiver, all };
  enum class Outage : std::uint8_t {
    none,
    isolate_sender,
    isolate_both,  // the sender and the receiver, together
    cut_link,      // between the sender and any node
    bridge,        // the receiver can reach the others only through the sender
    delay_sender,
  };

  /// What the nemesis does when a node starts sending one type of message.
  struct Habit {
    Crash crash = Crash::none;
    Outage outage = Outage::none;
    bool asks = false;  // whether the nemesis also sends that node a client request
    std::uint32_t percent = 0;
    Time crash_wait = 0, downtime = 0, outage_wait = 0, outage_length = 0;
    Time rest = 0, next_at = 0;
    std::vector<Time> last_sent{};  // when each node last sent this type
  };

  void plan_requests(Schedule& schedule);
  void plan_faults_of(Fault::Kind kind, Schedule& schedule);
  void add_request(Schedule& schedule, Time at, NodeId node);
  void add_fault(Schedule& schedule, Fault fault);
  void hound_busiest(const Message& message, Schedule& schedule);
  Habit new_habit(const Schedule& schedule);
  void crash(const Habit& habit, Time at, NodeId sender, NodeId receiver, Schedule& schedule);
  void disrupt(const Habit& habit, Time at, NodeId sender, NodeId receiver, Schedule& schedule);

  Workload workload_;
  FaultKinds allowed_;
  Time longest_;
  std::uint32_t keys_ = 1, reads_percent_ = 50, cas_percent_ = 0, habits_percent_ = 0;
  std::uint32_t values_ = 0, value_for_zero_ = 0;
  // The typical time for which the busiest node is isolated; 0 to never isolate it.
  Time hounding_length_ = 0;
  Time count_from_ = 0, hound_at_ = 0;
  std::vector<std::uint32_t> sent_;  // how many messages each node has sent since count_from_
  std::map<std::string, Habit, std::less<>> habits_;
};

}  // namespace distributed::workload
