#include "workload/scenario.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "internal/workload/checks.hpp"
#include "internal/workload/final_operations.hpp"
#include "text/error.hpp"
#include "workload/judge.hpp"
#include "workload/plan.hpp"

namespace distributed::workload {
namespace {

// The maximum number of open requests per node. Further requests are queued, so that a slow program
// isn't overloaded. The lin-kv workload has no such limit: a partitioned leader leaves its requests
// open, and one more request may be the one that exposes a bug.
constexpr std::size_t most_open_requests = 2;

bool belongs_to(Workload workload, Operation::Kind kind) {
  switch (workload) {
    case Workload::echo:
      return kind == Operation::echo;
    case Workload::unique_ids:
      return kind == Operation::generate;
    case Workload::broadcast:
      return kind == Operation::broadcast || kind == Operation::read;
    case Workload::g_counter:
      return kind == Operation::add || kind == Operation::read;
    default:
      return kind >= Operation::read;
  }
}

Run empty_run(const Scenario& scenario) {
  check_settings(scenario.settings);
  check_schedule(scenario.schedule);
  Run run{.settings = scenario.settings};
  run.settings.duration = scenario.schedule.duration;
  run.settings.delay = scenario.schedule.delay;
  run.settings.jitter = scenario.schedule.jitter;
  return run;
}

void excuse_echoes(Run& run) {
  for (Operation& operation : run.operations) {
    if (operation.kind != Operation::echo) continue;
    operation.excused = std::any_of(run.faults.begin(), run.faults.end(), [&](const Fault& fault) {
      return fault.kind != Fault::skew && fault.from <= operation.ended_at &&
             operation.called_at <= fault.until + fault.amount;
    });
  }
}

}  // namespace

// Plays a schedule, which a nemesis may extend along the way.
class ScenarioPlayer::Player {
 public:
  Player(Program& program, Run& run, const Scenario& scenario)
      : run_(run),
        schedule_(scenario.schedule),
        allows_crashes_(scenario.must_replicate),
        cluster_(program, run, scenario),
        clients_(run, cluster_),
        final_(run, cluster_, clients_, scenario.must_replicate),
        backlogs_(run.settings.nodes) {
    for (NodeId node = 0; node < run.settings.nodes; ++node) {
      events_.emplace(0, Event::start, node, 0);
    }
    const auto& disturbances = run.settings.disturbances;
    for (std::size_t i = 0; i < disturbances.size(); ++i) {
      events_.emplace(disturbances[i].at / millisecond * millisecond, Event::disturbance, 0, i);
    }
    events_.emplace(schedule_.duration + FinalOperations::tick, Event::tick, 0, 0);
  }

  bool over() const { return cluster_.stopped() || final_.done(); }
  Time now() const { return cluster_.now(); }

  void step() {
    queue_new_items();
    follow_earlier_ends();
    const auto [at, event, node, index] = *events_.begin();
    // The order within a millisecond: faults and node starts, then messages and timers, then
    // timeouts, then client requests.
    const Time ours = event <= Event::start ? at - 1 : at, timeout = clients_.next_timeout();
    if (cluster_.next_event() <= std::min(ours, timeout)) {
      cluster_.step();
    } else if (timeout <= ours) {
      cluster_.wait_until(timeout);
      give_up();
    } else {
      events_.erase(events_.begin());
      cluster_.wait_until(at);
      handle(event, node, index);
    }
    clients_.listen();
    if (waiting_ > 0) send_backlogs();
  }

  /// Ends the run. If a register didn't recover, returns the index of a final operation that shows
  /// it.
  std::optional<std::size_t> finish() {
    clients_.hang_up();
    run_.ended_at = cluster_.now();
    return final_.unrecovered();
  }

 private:
  enum class Event : std::uint8_t { fault_ends, fault_begins, start, request, tick, disturbance };

  /// A fault in progress.
  struct Active {
    Fault begun;  // as it was when it began
    NodeId node;
    std::size_t index, place;  // indexes into Schedule::faults and Run::faults, respectively
  };

  // Checks them here, because a nemesis can add some at any time.
  void queue_new_items() {
    const auto exists = [&](NodeId node) { return run_.is_node(node); };
    for (; requests_queued_ < schedule_.requests.size(); ++requests_queued_) {
      const Request& request = schedule_.requests[requests_queued_];
      check_within("a request's at", request.at, cluster_.now(), longest_time);
      if (!exists(request.node) || !belongs_to(run_.settings.workload, request.kind)) continue;
      events_.emplace(request.at, Event::request, 0, requests_queued_);
    }
    for (; faults_queued_ < schedule_.faults.size(); ++faults_queued_) {
      const Fault& fault = schedule_.faults[faults_queued_];
      check_fault(fault);
      if (!std::all_of(fault.nodes.begin(), fault.nodes.end(), exists)) continue;
      // Simultaneous restarts are ordered by node number, so sorting the schedule can't change the
      // run.
      const NodeId node = fault.nodes.empty() ? 0 : fault.nodes[0];
      events_.emplace(fault.from, Event::fault_begins, node, faults_queued_);
    }
  }

  void follow_earlier_ends() {
    for (const Active& active : active_) {
      Time& until = run_.faults[active.place].until;
      const Time earlier = schedule_.faults.at(active.index).until;
      if (earlier == until) continue;
      events_.erase({until, Event::fault_ends, active.node, active.index});
      events_.emplace(until = earlier, Event::fault_ends, active.node, active.index);
    }
  }

  void begin_fault(NodeId node, std::size_t index) {
    const Fault& fault = schedule_.faults[index];
    if (fault.kind == Fault::crash) return crash_for_good(fault);
    active_.push_back({fault, node, index, run_.faults.size()});
    // A skew's `until` is arbitrary, and time must not go back to it.
    events_.emplace(std::max(fault.from, fault.until), Event::fault_ends, node, index);
    run_.faults.push_back(fault);
    cluster_.begin(fault);
  }

  void end_fault(NodeId node, std::size_t index) {
    const auto active = std::find_if(active_.begin(), active_.end(),
                                     [&](const Active& each) { return each.index == index; });
    cluster_.end(active->begun);
    if (active->begun.kind == Fault::restart)
      events_.emplace(cluster_.now(), Event::start, node, 0);
    active_.erase(active);
  }

  // Ignores a crash that would leave no majority, because no program could carry on without one.
  void crash_for_good(Fault fault) {
    const NodeId node = fault.nodes[0];
    if (!allows_crashes_ || cluster_.is_gone(node) || 2 * (gone_ + 1) >= run_.settings.nodes)
      return;
    ++gone_;
    waiting_ -= std::exchange(backlogs_[node], {}).size();
    fault.until = simulation::never;
    cluster_.begin(fault);
    run_.faults.push_back(std::move(fault));
  }

  void handle(Event event, NodeId node, std::size_t index) {
    switch (event) {
      case Event::fault_ends:
        return end_fault(node, index);
      case Event::fault_begins:
        return begin_fault(node, index);
      case Event::start:
        if (cluster_.up(node)) clients_.start(node);
        return;
      case Event::request:
        // Clients skip a request if its node is down.
        if (!cluster_.up(schedule_.requests[index].node)) return;
        backlogs_[schedule_.requests[index].node].push_back(index);
        ++waiting_;
        return;
      case Event::tick:
        if (waiting_ == 0) final_.proceed();
        events_.emplace(cluster_.now() + FinalOperations::tick, Event::tick, 0, 0);
        return;
      case Event::disturbance:
        return cluster_.disturb(run_.settings.disturbances[index]);
    }
  }

  void send_backlogs() {
    const bool unlimited = run_.settings.workload == Workload::lin_kv;
    for (NodeId node = 0; node < backlogs_.size(); ++node) {
      std::vector<std::size_t>& backlog = backlogs_[node];
      while (!backlog.empty() && !cluster_.stopped() && clients_.ready(node) &&
             (unlimited || clients_.open_at(node) < most_open_requests)) {
        clients_.call(schedule_.requests[backlog.front()], false);
        backlog.erase(backlog.begin());
        --waiting_;
      }
    }
  }

  // Times out overdue requests. After the schedule's end it also drops the queued requests, or an
  // unresponsive node would drag the run out with one timeout after another.
  void give_up() {
    clients_.time_out();
    if (cluster_.now() <= schedule_.duration) return;
    for (std::vector<std::size_t>& backlog : backlogs_) backlog.clear();
    waiting_ = 0;
  }

  Run& run_;
  const Schedule& schedule_;
  bool allows_crashes_;
  Cluster cluster_;
  Clients clients_;
  FinalOperations final_;
  std::set<std::tuple<Time, Event, NodeId, std::size_t>> events_;
  std::vector<std::vector<std::size_t>> backlogs_;  // the requests that wait for each node
  std::vector<Active> active_;
  std::uint32_t gone_ = 0;  // nodes that stay down
  std::size_t waiting_ = 0, requests_queued_ = 0, faults_queued_ = 0;
};

Scenario scenario_for(const Settings& settings) {
  check_settings(settings);
  if (settings.schedule.empty()) return {settings, plain_schedule(settings)};
  std::optional<Schedule> schedule = parse_schedule(settings.schedule);
  if (!schedule) throw_invalid_argument("workload: schedule is malformed");
  return {settings, std::move(*schedule)};
}

ScenarioPlayer::ScenarioPlayer(Program& program, Scenario scenario, Adversary* nemesis)
    : scenario_(std::move(scenario)),
      nemesis_(nemesis),
      run_(empty_run(scenario_)),
      player_(std::make_unique<Player>(program, run_, scenario_)) {}

ScenarioPlayer::~ScenarioPlayer() = default;

bool ScenarioPlayer::done() const {
  return !player_ || player_->over();
}

Time ScenarioPlayer::now() const {
  return player_ ? player_->now() : run_.ended_at;
}

void ScenarioPlayer::step() {
  if (done()) return;
  player_->step();
  while (nemesis_ && watched_ < run_.messages.size())
    nemesis_->watch(run_.messages[watched_++], scenario_.schedule);
}

Run ScenarioPlayer::finish() {
  if (!player_) throw_invalid_argument("workload: the run was finished already");
  while (!done()) step();
  const auto unrecovered = std::exchange(player_, nullptr)->finish();
  excuse_echoes(run_);
  judge(run_, scenario_.must_replicate ? unrecovered : std::nullopt);
  run_.figures = measure(run_);
  if (nemesis_) scenario_.schedule.sort();
  return std::exchange(run_, {.ended_at = run_.ended_at});
}

Run run_scenario(Program& program, const Scenario& scenario) {
  return ScenarioPlayer(program, scenario).finish();
}

Run run_scenario(Program& program, Scenario& scenario, Adversary& nemesis) {
  ScenarioPlayer player(program, scenario, &nemesis);
  Run run = player.finish();
  scenario = player.scenario();
  return run;
}

std::uint64_t effort_of(const Run& run) {
  constexpr std::uint64_t per_start = 15, bytes_per_call = 150, steps_per_call = 4000;
  std::uint64_t bytes = 0, starts = run.settings.nodes;
  for (const Message& message : run.messages) bytes += message.body.json.size();
  for (const Fault& fault : run.faults) starts += fault.kind == Fault::restart;
  return run.figures.calls + starts * per_start + bytes / bytes_per_call +
         run.figures.steps / steps_per_call;
}

}  // namespace distributed::workload
