#include "ambush.hpp"

#include <algorithm>
#include <utility>

#include "dice.hpp"
#include "text/error.hpp"

namespace distributed::workload {
namespace {

// The maximum number of openings saved from the runs before the first ambush. Ambushes then add
// their own openings, so that one attack can follow another.
constexpr std::size_t most_first_openings = 16;
// These limits keep a schedule short enough for a URL.
constexpr std::size_t most_opening_requests = 600;
constexpr Time longest_opening = simulation::seconds(40);
// Longer than the deadline for recovery, so that the majority has to move on without the node.
constexpr Time long_isolation = simulation::seconds(13);

bool is_acknowledged_write(const Operation& operation) {
  return operation.outcome == Operation::ok && operation.kind != Operation::read &&
         operation.kind != Operation::echo;
}

// Adds the faults and requests that follow an opening.
class Strike : private Dice {
 public:
  Strike(const Ambush::Opening& opening, Generator rng)
      : Dice(opening.scenario.settings.nodes, rng),
        scenario_(opening.scenario),
        at_(scenario_.schedule.duration),
        written_key_(opening.key) {
    for (const Request& request : scenario_.schedule.requests) {
      spare_key_ = std::max(spare_key_, request.key + 1);
      last_value_ = std::max(last_value_, request.value);
    }
  }

  // Also partitions the node, so that its replication messages still in flight never arrive.
  void crash(NodeId node) {
    const Time until = at_ + 200 * millisecond;
    add({Fault::cut, at_, until, {node}});
    add({Fault::crash, at_, until, {node}});
    if (nodes_ >= 5) add({Fault::crash, at_, until, {other_than(node)}});
  }

  void restart_all() {
    const Time until = at_ + one_of_ms({2, 200});
    for (NodeId node = 0; node < nodes_; ++node) add({Fault::restart, at_, until, {node}});
  }

  void isolate(NodeId node) {
    const Time until = at_ + (is_register() ? long_isolation : simulation::seconds(2));
    add({Fault::cut, at_, until, {node}});
    if (!is_register()) return;
    // The node can't know yet that it's alone.
    scenario_.schedule.requests.push_back(
        {at_ + millisecond, node, Operation::write, ++last_value_, spare_key_++});
    keep_busy(until - at_, 250 * millisecond);
  }

  // New values go to a key of their own, where they can't hide the loss of the acknowledged one.
  void keep_busy(Time length, Time gap) {
    Schedule& schedule = scenario_.schedule;
    schedule.duration = at_ + length;
    for (Time at = at_ + around(gap); at <= schedule.duration; at += around(gap)) {
      Request request{at, any_node(), Operation::read, 0, spare_key_};
      if (chance(45)) {
        request.kind = chance(30) ? Operation::cas : Operation::write;
        request.value = ++last_value_;
        if (request.kind == Operation::cas) request.age = one_of({0, 1});
      } else if (chance(25)) {
        request.key = written_key_;
      }
      schedule.requests.push_back(request);
    }
  }

  bool is_register() const { return scenario_.settings.workload == Workload::lin_kv; }

  Scenario finish() {
    // The final reads only have to be served for the first key that the run used, so sometimes make
    // that the key of the acknowledged write.
    if (is_register() && chance(50)) {
      std::vector<Request>& requests = scenario_.schedule.requests;
      requests.insert(requests.begin(), {0, any_node(), Operation::read, 0, written_key_});
    }
    return std::move(scenario_);
  }

 private:
  void add(Fault fault) {
    Schedule& schedule = scenario_.schedule;
    schedule.duration = std::max(schedule.duration, fault.until);
    schedule.faults.push_back(std::move(fault));
  }

  Scenario scenario_;
  Time at_;
  std::uint32_t written_key_, spare_key_ = 0, last_value_ = 0;
};

}  // namespace

void Ambush::learn(const Scenario& scenario, const Run& run) {
  if (scenario.settings.nodes < 3 || (runs_ == 0 && openings_.size() >= most_first_openings))
    return;
  const Operation* write = nullptr;
  bool has_written_before = false;
  for (const Operation& operation : run.operations) {
    if (!is_acknowledged_write(operation)) continue;
    has_written_before |= !operation.final;
    if (operation.final && (!write || operation.ended_at < write->ended_at)) write = &operation;
  }
  if (!write || write->ended_at > longest_opening) return;
  if (!scenario.must_replicate && (has_written_before || !run.faults.empty())) return;

  Opening opening{scenario, write->node, write->key};
  Schedule& schedule = opening.scenario.schedule;
  schedule.duration = write->ended_at + millisecond;
  for (const Operation& operation : run.operations) {
    if (!operation.final || operation.called_at > write->ended_at) continue;
    const auto value = static_cast<std::uint32_t>(whole_number(operation.argument).value_or(0));
    schedule.requests.push_back(
        {operation.called_at, operation.node, operation.kind, value, operation.key});
  }
  if (schedule.requests.size() <= most_opening_requests) openings_.push_back(std::move(opening));
}

Time Ambush::earliest() const {
  Time time = is_ready() ? simulation::never : 0;
  for (const Opening& opening : openings_)
    time = std::min(time, opening.scenario.schedule.duration);
  return time;
}

Scenario Ambush::next(FaultKinds allowed, Generator rng) {
  if (!is_ready()) throw_out_of_range("Ambush: no run has been saved");
  constexpr std::uint32_t ways = 4;
  const std::uint32_t turn = runs_++;
  const Opening& opening =
      openings_[turn < full_turn
                    ? 0
                    : uniform_below(rng, static_cast<std::uint32_t>(openings_.size()))];
  // The node that replied may only have passed the request on, so attack other nodes too.
  const NodeId victim = (opening.node + turn / ways % 3) % opening.scenario.settings.nodes;
  Strike strike(opening, rng);
  if (turn % ways == 0 && allowed.has(Fault::crash)) {
    strike.crash(victim);
  } else if (turn % ways == 1 && allowed.has(Fault::restart)) {
    strike.restart_all();
  } else if (turn % ways == 2 && strike.is_register()) {
    strike.keep_busy(simulation::seconds(3), 80 * millisecond);
  } else if (allowed.has(Fault::cut)) {
    strike.isolate(victim);
  }
  return strike.finish();
}

}  // namespace distributed::workload
