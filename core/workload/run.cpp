#include "run.hpp"

#include <algorithm>
#include <array>

#include "../order/stable_sort.hpp"
#include "../text/error.hpp"
#include "checkers.hpp"
#include "judge.hpp"
#include "machines.hpp"
#include "plan.hpp"
#include "requests.hpp"

namespace distributed::workload {
namespace {

constexpr Time second = 1000 * millisecond;
constexpr Time setup_timeout = 10 * second;   // Maelstrom's timeout for `init`
constexpr Time breather = 100 * millisecond;  // pause between checks for idle nodes
constexpr std::uint32_t final_tries = 3;

void check_settings(const Settings& settings) {
  const auto within = [](const char* name, std::int64_t value, std::int64_t low, std::int64_t high,
                         const char* unit = " microseconds") {
    if (value >= low && value <= high) return;
    throw_invalid_argument("workload: ", name, " is ", value, ", must be from ", low, " to ", high,
                           unit);
  };
  within("workload", static_cast<int>(settings.workload), 0, static_cast<int>(Workload::lin_kv),
         "");
  within("nodes", settings.nodes, 1, most_nodes, "");
  within("operations", settings.operations, 1, most_operations, "");
  within("delay", settings.delay, millisecond, 10 * second);
  within("jitter", settings.jitter, 0, 10 * second);
  within("duration", settings.duration, second, 600 * second);
  within("recovery", settings.recovery, 0, 600 * second);
  for (const Disturbance& disturbance : settings.disturbances) {
    within("a disturbance's at", disturbance.at, 0, simulation::end_of_time);
    within("a disturbance's by", disturbance.by, 0, 60 * second);
  }
}

// The clients' side of a run, and its schedule: operations, faults, recovery, final operations.
class Director {
 public:
  Director(Program& program, Run& run, Generator rng)
      : run_(run),
        settings_(run.settings),
        plan_(plan_operations(settings_, rng.split())),
        faults_(plan_faults(settings_, rng.split())),
        requests_(settings_.workload, rng.split()),
        machines_(program, run, rng.split()),
        clients_(settings_.nodes),
        next_client_(settings_.nodes + 1) {
    for (NodeId node = 0; node < settings_.nodes; ++node) {
      clients_[node].number = node + 1;
      events_.push(0, {Event::start, node});
    }
    for (std::size_t i = 0; i < faults_.size(); ++i) {
      events_.push(faults_[i].from, {Event::fault_begins, i});
      events_.push(faults_[i].until, {Event::fault_ends, i});
      faults_until_ = std::max(faults_until_, faults_[i].until);
    }
    for (const PlannedOperation& planned : plan_) enqueue({planned});
  }

  void play() {
    std::vector<Disturbance> disturbances = settings_.disturbances;
    stable_sort(disturbances, [](const auto& a, const auto& b) { return a.at < b.at; });
    auto disturbance = disturbances.begin();
    while (stage_ != Stage::over && !machines_.stopped()) {
      const Time next = std::min(machines_.next_event(), events_.next_time());
      if (disturbance != disturbances.end() && disturbance->at < next) {
        machines_.advance_to(disturbance->at / millisecond * millisecond);
        machines_.disturb(*disturbance++);
      } else if (machines_.next_event() == next) {
        machines_.step();
      } else {
        machines_.advance_to(next);
        handle(events_.pop());
      }
      hear_answers();
    }
    run_.ended_at = now();
    for (const Client& client : clients_) {
      if (client.operation) run_.operations[*client.operation].ended_at = now();
    }
  }

 private:
  enum class Stage : std::uint8_t { planned, second_chance, final, last_read, over };

  struct Event {
    enum Kind : std::uint8_t { proceed, start, fault_begins, fault_ends, timeout, setup_late };
    Kind kind;
    std::size_t which = 0;  // a node, fault, operation or message, depending on `kind`
  };

  struct Task : PlannedOperation {
    std::uint32_t tries = 0;  // tries left; used only by final operations
  };

  struct Client {
    std::uint32_t number = 0;
    std::int64_t sent = 0;
    std::optional<std::size_t> operation;  // the operation that it is waiting on
    std::uint32_t tries = 0;
    MessageId setup = 0;  // the `init` or `topology` that the node has yet to answer, or 0
  };

  Time now() const { return machines_.now(); }
  const Message& message(MessageId number) const { return run_.message(number); }

  // Schedules a call of proceed(), unless the last one scheduled is for the same instant.
  void proceed_at(Time time) {
    if (std::exchange(last_wake_, time) != time) events_.push(time, {Event::proceed});
  }

  void enqueue(const Task& task) {
    tasks_.push_back(task);
    proceed_at(task.at);
  }

  void handle(const Event& event) {
    switch (event.kind) {
      case Event::proceed:
        return proceed();
      case Event::start:
        return start(static_cast<NodeId>(event.which));
      case Event::fault_begins:
      case Event::fault_ends:
        return switch_fault(faults_[event.which], event.kind == Event::fault_begins);
      case Event::timeout: {
        Client& client = clients_[run_.operations[event.which].node];
        if (client.operation != event.which) return;
        client.number = next_client_++;
        client.sent = 0;
        return finish(client);
      }
      case Event::setup_late:
        if (clients_[message(event.which).to].setup == event.which) fail_setup(event.which);
    }
  }

  void switch_fault(const Fault& fault, bool on) {
    machines_.set(fault, on);
    if (on) run_.faults.push_back(fault);
    if (fault.kind == Fault::restart) {
      clients_[fault.nodes[0]].setup = 0;
      if (!on) start(fault.nodes[0]);
    }
    if (!on) proceed_at(now() + millisecond);
  }

  void start(NodeId node) {
    machines_.start(node);
    std::vector<std::string> names;
    for (NodeId i = 0; i < settings_.nodes; ++i) names.push_back('"' + node_name(i) + '"');
    set_up(node, Body::of("init").with("node_id", names[node]).with("node_ids", json_list(names)));
  }

  void set_up(NodeId node, const Body& body) {
    if (machines_.stopped()) return;
    const MessageId request = machines_.request(node, 0, body.with("msg_id", ++setups_));
    clients_[node].setup = request;
    events_.push(now() + std::max(setup_timeout, settings_.timeout()),
                 {Event::setup_late, static_cast<std::size_t>(request)});
  }

  void fail_setup(MessageId request) {
    machines_.stop({.kind = Verdict::no_setup,
                    .node = message(request).to,
                    .message = request,
                    .value = std::string(message(request).body.type())});
  }

  bool free(NodeId node) const {
    return machines_.up(node) && !clients_[node].operation && clients_[node].setup == 0;
  }

  void proceed() {
    if (!tasks_.empty()) return call_next();
    for (NodeId node = 0; node < settings_.nodes; ++node) {
      if (!free(node)) return;
    }
    if (now() <= faults_until_) return;
    if (stage_ >= Stage::final) {
      const auto lagging = stage_ == Stage::final ? lagging_node(run_) : std::nullopt;
      stage_ = lagging ? Stage::last_read : Stage::over;
      if (lagging) enqueue({{now() + breather, *lagging, Operation::read}, final_tries});
      return;
    }
    const Time calm_since = std::max({faults_until_, last_activity_, machines_.disturbed_until()});
    if (!machines_.idle() && now() < calm_since + settings_.recovery) {
      return proceed_at(now() + breather);
    }
    enqueue_final_tasks();
  }

  // Each call gets its own instant, after all earlier answers, so that the order is unambiguous.
  void call_next() {
    if (now() <= last_activity_) return proceed_at(now() + millisecond);
    for (auto task = tasks_.begin(); task != tasks_.end(); ++task) {
      if (task->at > now()) continue;
      // A planned operation goes to the next free client; a final one waits for its node's client.
      for (NodeId step = 0; step < (task->tries > 0 ? 1 : settings_.nodes); ++step) {
        Task chosen = *task;
        chosen.node = (chosen.node + step) % settings_.nodes;
        if (!free(chosen.node)) continue;
        tasks_.erase(task);
        return call(chosen);
      }
      if (task->tries == 0) return;
    }
  }

  void call(const Task& task) {
    Client& client = clients_[task.node];
    Operation operation{.kind = task.kind,
                        .final = task.tries > 0,
                        .client = client.number,
                        .node = task.node,
                        .called_at = now()};
    const Body body = requests_.make(operation).with("msg_id", ++client.sent);
    operation.request = machines_.request(task.node, client.number, body);
    client.operation = run_.operations.size();
    client.tries = task.tries;
    events_.push(now() + settings_.timeout(), {Event::timeout, run_.operations.size()});
    run_.operations.push_back(std::move(operation));
    last_activity_ = now();
    proceed_at(now() + millisecond);
  }

  // Any single operation may fail because of a fault. So after the faults, each kind of operation
  // that never succeeded gets a second chance. Then each node gets one final operation.
  void enqueue_final_tasks() {
    const Operation::Kind last = settings_.workload == Workload::echo         ? Operation::echo
                                 : settings_.workload == Workload::unique_ids ? Operation::generate
                                                                              : Operation::read;
    if (std::exchange(stage_, Stage::second_chance) == Stage::planned) {
      // A cas can only succeed if its client knows the value. So the same client writes one first.
      const auto is_cas = [](const PlannedOperation& planned) {
        return planned.kind == Operation::cas;
      };
      if (!excused_[Operation::cas] && std::any_of(plan_.begin(), plan_.end(), is_cas)) {
        excused_[Operation::write] = false;
      }
      for (const PlannedOperation& planned : plan_) {
        if (planned.kind == last || std::exchange(excused_[planned.kind], true)) continue;
        enqueue({{now() + breather, plan_.front().node, planned.kind}, final_tries});
      }
      if (!tasks_.empty()) return;
    }
    stage_ = Stage::final;
    const Time gap = rounded_up(3 * breather / settings_.nodes);
    for (NodeId node = 0; node < settings_.nodes; ++node) {
      enqueue({{now() + breather + node * gap, node, last}, final_tries});
    }
  }

  void finish(Client& client) {
    const std::size_t place = *std::exchange(client.operation, std::nullopt);
    Operation& operation = run_.operations[place];
    operation.ended_at = last_activity_ = now();
    proceed_at(now() + millisecond);
    if (operation.outcome == Operation::ok) {
      excused_[operation.kind] = true;
      return;
    }
    // A retry would not fix a malformed answer, or a read of an empty register.
    const bool malformed = operation.answer != 0 && !operation.code;
    const bool no_value = settings_.workload == Workload::lin_kv &&
                          operation.kind == Operation::read && tells_of_register(operation);
    if (malformed || no_value) return;
    if (client.tries > 1) {
      const Time again = std::max(now() + millisecond, operation.called_at + settings_.timeout());
      enqueue({{again, operation.node, operation.kind}, client.tries - 1});
    } else if (client.tries == 1) {
      remark(unserved(run_, place));
    }
  }

  // Records a remark, unless there is already one of this kind for this kind of operation.
  void remark(Verdict verdict) {
    const auto is_alike = [&](const Verdict& other) {
      return other.kind == verdict.kind &&
             (other.operations.empty() || run_.operations[other.operations[0]].kind ==
                                              run_.operations[verdict.operations[0]].kind);
    };
    if (std::any_of(run_.remarks.begin(), run_.remarks.end(), is_alike)) return;
    verdict.at = now();
    run_.remarks.push_back(std::move(verdict));
  }

  void hear_answers() {
    for (auto heard = machines_.take_answers(); !heard.empty(); heard = machines_.take_answers()) {
      for (const MessageId number : heard) {
        if (!machines_.stopped()) hear(message(number));
      }
    }
  }

  // Late and repeated answers are ignored.
  void hear(const Message& answer) {
    const auto in_reply_to = answer.body.number("in_reply_to");
    if (!in_reply_to) {
      return remark({.kind = Verdict::not_a_reply, .node = answer.from, .message = answer.id});
    }
    Client& client = clients_[answer.to - settings_.nodes];
    if (answer.setup) {
      if (client.setup != 0 && message(client.setup).body.number("msg_id") == in_reply_to) {
        hear_setup(answer.from, answer.body.type());
      }
      return;
    }
    if (!client.operation || answer.client != client.number || in_reply_to != client.sent) return;
    Operation& operation = run_.operations[*client.operation];
    operation.answer = answer.id;
    Verdict verdict = requests_.take_answer(operation, answer.body);
    if (!verdict.passed()) {
      verdict.node = answer.from;
      verdict.message = answer.id;
      verdict.operations = {*client.operation};
      remark(std::move(verdict));
    }
    finish(client);
  }

  void hear_setup(NodeId node, std::string_view type) {
    const MessageId request = std::exchange(clients_[node].setup, 0);
    if (type != std::string(message(request).body.type()) + "_ok") return fail_setup(request);
    if (type == "init_ok" && settings_.workload == Workload::broadcast) {
      return set_up(node, Body::of("topology").with("topology", grid_topology(settings_.nodes)));
    }
    proceed_at(now() + millisecond);
  }

  Run& run_;
  const Settings& settings_;
  std::vector<PlannedOperation> plan_;
  std::vector<Fault> faults_;
  Requests requests_;
  Machines machines_;
  simulation::EventQueue<Event> events_;
  std::vector<Task> tasks_;
  std::vector<Client> clients_;  // indexed by node
  std::uint32_t next_client_;
  std::int64_t setups_ = 0;
  std::array<bool, Operation::cas + 1> excused_{};  // kinds that need no second chance
  Stage stage_ = Stage::planned;
  Time faults_until_ = 0;
  Time last_activity_ = 0;  // when a client last began or finished an operation
  Time last_wake_ = -1;
};

}  // namespace

std::string_view name_of(Workload workload) {
  constexpr std::array names{"echo", "unique-ids", "broadcast", "g-counter", "lin-kv"};
  return names[static_cast<std::size_t>(workload)];
}

std::string_view name_of(Operation::Kind kind) {
  constexpr std::array names{"echo", "generate", "broadcast", "add", "read", "write", "cas"};
  return names[kind];
}

Time Settings::timeout() const {
  return std::max(second, 10 * rounded_up(delay + jitter));
}

Run run_workload(Program& program, const Settings& settings) {
  check_settings(settings);
  Run run{.settings = settings};
  Director(program, run, Generator{settings.seed}).play();
  judge(run);
  run.figures = measure(run);
  return run;
}

}  // namespace distributed::workload
