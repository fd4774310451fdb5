#include "nemesis.hpp"

#include <algorithm>
#include <utility>

#include "../order/stable_sort.hpp"
#include "../random/distributions.hpp"
#include "internal/workload/checks.hpp"
#include "plan.hpp"

namespace distributed::workload {
namespace {

constexpr std::size_t most_planned_requests = 120, most_requests = 160, most_faults = 60;
// A node that sends a type of message after this long a silence is probably doing something new.
constexpr Time silence = 300 * millisecond;

}  // namespace

Nemesis::Nemesis(Workload workload, std::uint32_t nodes, FaultKinds allowed, Time longest,
                 Generator rng)
    : Dice(nodes, rng), workload_(workload), allowed_(allowed), longest_(longest), sent_(nodes) {
  check_within("a nemesis's longest", longest, 6 * millisecond, simulation::seconds(86400));
}

Schedule Nemesis::plan() {
  Schedule schedule{.duration = time_between(rng_, longest_ / 3, longest_)};
  // No message is slower than in an ordinary run, unless a fault makes it late.
  const Time slowest = one_of_ms({100, 100, 100, 20});
  if (chance(50)) schedule.jitter = slowest * 9 / 10;
  schedule.delay = slowest - schedule.jitter;

  if (workload_ == Workload::lin_kv) keys_ = one_of({1, 1, 2, 3});
  reads_percent_ = one_of({25, 50, 50, 70});
  cas_percent_ = one_of({0, 30, 60});
  value_for_zero_ = 1 + uniform_below(rng_, 6);
  habits_percent_ = one_of({0, 25, 40, 40, 60});
  hounding_length_ = one_of_ms({0, 0, 0, 0, 1200, 2500});
  hound_at_ = around(1200 * millisecond);
  plan_requests(schedule);

  const std::uint32_t kinds_percent =
      habits_percent_ == 0 && hounding_length_ == 0 ? 55 : one_of({10, 35});
  for (const Fault::Kind kind : FaultKinds::all) {
    if (allowed_.has(kind) && chance(kinds_percent)) plan_faults_of(kind, schedule);
  }
  return schedule;
}

void Nemesis::plan_requests(Schedule& schedule) {
  const Time gap = std::max(one_of_ms({60, 120, 120, 250, 700, 2000}),
                            schedule.duration / static_cast<Time>(most_planned_requests));
  const std::uint32_t bursts_percent = one_of({0, 0, 10, 30});
  Time at = time_between(rng_, millisecond, std::min(gap, schedule.duration));
  while (at <= schedule.duration && schedule.requests.size() < most_planned_requests) {
    const std::uint32_t together = chance(bursts_percent) ? one_of({2, 3}) : 1;
    for (std::uint32_t i = 0; i < together; ++i) add_request(schedule, at, any_node());
    at += time_between(rng_, millisecond, 2 * gap * together);
  }
}

void Nemesis::add_request(Schedule& schedule, Time at, NodeId node) {
  if (at > schedule.duration || schedule.requests.size() >= most_requests) return;
  Request request{at, node};
  const bool reads = !schedule.requests.empty() && chance(reads_percent_);
  switch (workload_) {
    case Workload::echo:
      break;
    case Workload::unique_ids:
      request.kind = Operation::generate;
      break;
    case Workload::broadcast:
      request.kind = reads ? Operation::read : Operation::broadcast;
      break;
    case Workload::g_counter:
      request.kind = reads ? Operation::read : Operation::add;
      break;
    case Workload::lin_kv:
      request.kind = reads                  ? Operation::read
                     : chance(cas_percent_) ? Operation::cas
                                            : Operation::write;
      request.key = uniform_below(rng_, keys_);
      if (request.kind == Operation::cas) request.age = one_of({0, 0, 0, 1});
  }
  if (request.kind == Operation::add) {
    request.value = uniform_below(rng_, 6);
  } else if (request.kind != Operation::read && request.kind != Operation::generate) {
    // Values are unique, so an answer shows where its value came from. One of them is 0, to catch
    // programs that treat 0 as missing.
    request.value = ++values_ == value_for_zero_ ? 0 : values_;
  }
  schedule.requests.push_back(request);
}

void Nemesis::add_fault(Schedule& schedule, Fault fault) {
  fault.until = std::min(fault.until, schedule.duration);
  if (fault.from >= fault.until || schedule.faults.size() >= most_faults) return;
  if (fault.kind == Fault::cut) stable_sort(fault.nodes);
  if (allowed_.has(fault.kind)) schedule.faults.push_back(std::move(fault));
}

void Nemesis::plan_faults_of(Fault::Kind kind, Schedule& schedule) {
  if (kind == Fault::skew) {
    const Time typical = one_of_ms({30, 1000, 20'000});
    for (const NodeId node : sample(rng_, nodes_, std::min(nodes_ - 1, 4U))) {
      add_fault(schedule, {kind, 0, schedule.duration, {node}, around(typical)});
    }
    return;
  }
  const Time length =
      kind == Fault::restart ? one_of_ms({10, 10, 300, 1200}) : one_of_ms({500, 1000, 1500, 3500});
  // The time from one fault's start to the next one's. Depending on it, faults overlap, follow each
  // other closely, or leave time to recover.
  const Time period = kind == Fault::restart ? length / 2 + one_of_ms({400, 1000, 2000})
                                             : length * one_of({7, 10, 10, 20}) / 10;
  const Time lateness = one_of_ms({200, 600, 2000});
  const std::uint32_t variant_percent = one_of({0, 30, 100});
  for (Time at = time_between(rng_, 0, std::min(period, schedule.duration / 2));
       at < schedule.duration; at += around(period)) {
    Fault fault{kind, at, at + around(length)};
    const NodeId node = any_node();
    const bool variant = chance(variant_percent);
    if (kind == Fault::cut) {
      fault.nodes =
          sample(rng_, nodes_, variant ? nodes_ / 2 : 1 + uniform_below(rng_, nodes_ / 2));
    } else if (kind == Fault::link) {
      fault.nodes = {node, other_than(node)};
      fault.one_way = variant;
    } else if (kind == Fault::late) {
      fault.amount = lateness;
      if (variant) fault.nodes = {node};
    } else if (kind == Fault::restart) {
      fault.nodes = {node};
      if (variant && chance(50)) add_fault(schedule, {kind, at, fault.until, {other_than(node)}});
    }
    add_fault(schedule, std::move(fault));
  }
}

void Nemesis::hound_busiest(const Message& message, Schedule& schedule) {
  if (message.sent_at < count_from_) return;
  ++sent_[message.from];
  if (message.sent_at < hound_at_) return;
  const auto busiest =
      static_cast<NodeId>(std::max_element(sent_.begin(), sent_.end()) - sent_.begin());
  const Time from = message.sent_at + millisecond;
  Fault cut{Fault::cut, from, from + around(hounding_length_), {busiest}};
  if (nodes_ > 3 && chance(40)) cut.nodes.push_back(other_than(busiest));
  count_from_ = cut.until;
  hound_at_ = cut.until + around(one_of_ms({300, 1000}));
  sent_.assign(nodes_, 0);
  add_fault(schedule, std::move(cut));
}

Nemesis::Habit Nemesis::new_habit(const Schedule& schedule) {
  Habit habit{.last_sent = std::vector<Time>(nodes_, -silence)};
  if (!chance(habits_percent_)) return habit;
  habit.crash = static_cast<Crash>(one_of({0, 0, 0, 0, 0, 1, 1, 1, 1, 1, 2, 3}));
  habit.outage = static_cast<Outage>(one_of({0, 0, 0, 1, 1, 1, 2, 3, 4, 4, 5, 5}));
  // The bridge node is all that keeps the two sides consistent, so restart it to test what it
  // persists.
  if (habit.outage == Outage::bridge && chance(60)) habit.crash = Crash::sender;
  habit.asks = chance(50);
  habit.percent = one_of({40, 70, 100});
  // Strike before the message arrives, just after it does, or just after a reply could be back.
  const Time trip = schedule.delay + schedule.jitter;
  habit.crash_wait = millisecond + one_of({0, 0, 0, 1, 2}) * trip;
  habit.outage_wait = millisecond + one_of({0, 0, 1, 2}) * trip;
  habit.downtime = one_of_ms({2, 2, 2, 20, 800});
  habit.outage_length = one_of_ms({500, 900, 1500, 3000});
  habit.rest = habit.crash == Crash::all ? 2000 * millisecond : one_of_ms({0, 0, 500, 1500});
  return habit;
}

void Nemesis::watch(const Message& message, Schedule& schedule) {
  const Time at = message.sent_at;
  const NodeId sender = message.from;
  if (sender >= nodes_ || message.setup || at >= schedule.duration) return;
  if (hounding_length_ > 0) hound_busiest(message, schedule);
  // A rejection, such as a denied vote, often has the same message type as an acceptance, but it
  // marks a very different moment.
  const bool refuses = message.body.json.find(":false") != std::string::npos;
  const std::string type = std::string(message.body.type()) + (refuses ? "-" : "+");
  auto found = habits_.find(type);
  if (found == habits_.end()) found = habits_.emplace(type, new_habit(schedule)).first;
  Habit& habit = found->second;
  const Time previous = std::exchange(habit.last_sent[sender], at);
  if (at < previous + silence || at < habit.next_at || !chance(habit.percent)) return;
  habit.next_at = at + habit.rest;
  const NodeId receiver =
      message.to < nodes_ && message.to != sender ? message.to : other_than(sender);
  if (habit.asks) add_request(schedule, at + around(10 * millisecond), sender);
  crash(habit, at + habit.crash_wait, sender, receiver, schedule);
  disrupt(habit, at + habit.outage_wait, sender, receiver, schedule);
}

void Nemesis::crash(const Habit& habit, Time at, NodeId sender, NodeId receiver,
                    Schedule& schedule) {
  if (habit.crash == Crash::none) return;
  const Time until = at + around(habit.downtime);
  for (NodeId node = 0; node < nodes_; ++node) {
    if (habit.crash == Crash::all || node == (habit.crash == Crash::sender ? sender : receiver)) {
      add_fault(schedule, {Fault::restart, at, until, {node}});
    }
  }
}

void Nemesis::disrupt(const Habit& habit, Time at, NodeId sender, NodeId receiver,
                      Schedule& schedule) {
  const Time until = at + around(habit.outage_length);
  switch (habit.outage) {
    case Outage::none:
      return;
    case Outage::isolate_sender:
      return add_fault(schedule, {Fault::cut, at, until, {sender}});
    case Outage::isolate_both:
      // A partition lists its smaller side, which with three nodes is the remaining node.
      if (nodes_ == 3) return add_fault(schedule, {Fault::cut, at, until, {3 - sender - receiver}});
      return add_fault(schedule, {Fault::cut, at, until, {sender, receiver}});
    case Outage::cut_link:
      return add_fault(schedule, {Fault::link, at, until, {sender, other_than(sender)}});
    case Outage::bridge:
      for (NodeId node = 0; node < nodes_; ++node) {
        if (node == sender || node == receiver) continue;
        add_fault(schedule, {Fault::link, at, until, {receiver, node}});
      }
      return;
    case Outage::delay_sender:
      return add_fault(schedule, {Fault::late, at, at + silence, {sender}, until - at});
  }
}

}  // namespace distributed::workload
