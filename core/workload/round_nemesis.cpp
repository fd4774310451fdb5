#include "round_nemesis.hpp"

#include <algorithm>
#include <utility>

#include "../order/stable_sort.hpp"
#include "internal/workload/checks.hpp"

namespace distributed::workload {
namespace {

constexpr std::size_t most_round_requests = 160, most_round_faults = 80;
constexpr Time quick_restart = 2 * millisecond;

}  // namespace

RoundNemesis::RoundNemesis(std::uint32_t nodes, FaultKinds allowed, const TrafficProfile& profile,
                           Generator rng)
    : Dice(nodes, rng), allowed_(allowed), onsets_(profile, nodes) {}

void RoundNemesis::extend(Schedule& schedule, Time by) {
  check_schedule(schedule);
  check_within("an extension", by, 0, longest_time);
  from_ = schedule.duration;
  schedule.duration += by;
  if (from_ == 0) {
    schedule.jitter = chance(25) ? 60 * millisecond : 0;
    schedule.delay = Schedule{}.delay - schedule.jitter;
  }
  trip_ = schedule.delay + schedule.jitter;
  next_round_ = from_ + one_of({0, 0, 2, 6}) * trip_;
  for (Fault& fault : schedule.faults) {
    // A partition that is still in place lasts until the next round ends it.
    const bool lasts =
        fault.kind >= Fault::skew || (fault.kind == Fault::cut && fault.until > from_);
    fault.until = lasts ? schedule.duration : std::min(fault.until, schedule.duration);
  }
  for (const Request& request : schedule.requests) {
    last_value_ = std::max(last_value_, request.value);
  }

  at_once_percent_ = one_of({30, 55, 55});
  // A write hides the loss of an earlier one to the same key.
  keys_ = one_of({1, 5, 5, 5});
  asks_percent_ = 90;
  // Any other fault or request is likely to break a chain of rounds, so half of the runs skip the
  // extras below.
  if (chance(50)) return;
  asks_percent_ = one_of({50, 70, 90});
  restarts_percent_ = one_of({0, 20, 50});
  reactions_percent_ = one_of({0, 30, 60});
  probes_percent_ = one_of({0, 30, 70});
  cas_percent_ = one_of({0, 0, 30});
  keys_ = one_of({1, 1, 3});
  if (chance(from_ == 0 ? 35 : 15)) build_bridge(schedule);
  if (const Time gap = one_of_ms({0, 0, 1000, 300}); gap > 0) {
    for (Time at = from_ + around(gap); at <= schedule.duration; at += around(gap)) {
      const NodeId node = any_node();
      ask(schedule, node, at, chance(50));
    }
  }
}

void RoundNemesis::build_bridge(Schedule& schedule) {
  const std::vector<NodeId> order = sample(rng_, nodes_, nodes_);
  bridge_ = order[0];
  heal(schedule, from_ + millisecond);
  const std::size_t middle = (order.size() + 1) / 2;
  for (std::size_t left = 1; left < middle; ++left) {
    for (std::size_t right = middle; right < order.size(); ++right) {
      add_fault(schedule,
                {Fault::link, from_ + millisecond, schedule.duration, {order[left], order[right]}});
    }
  }
}

void RoundNemesis::watch(const Message& message, Schedule& schedule) {
  const Onsets::Kind onset = onsets_.see(message);
  const Time now = message.sent_at;
  if (onset == Onsets::none || now <= from_ || now >= schedule.duration) return;
  if (onset == Onsets::other) return react(message, schedule);
  if (onset == Onsets::heartbeat && (now < next_round_ || message.lost())) return;
  bridge_ ? play_bridge_round(message.from, now, schedule)
          : play_round(message.from, now, schedule);
}

void RoundNemesis::play_round(NodeId leader, Time now, Schedule& schedule) {
  // Strike before the leader's messages arrive, before the replies do, or after one or more round
  // trips. `trips` counts one-way delays.
  const std::uint32_t trips = chance(at_once_percent_) ? 0 : one_of({1, 2, 3, 4, 5, 6, 6, 7});
  const Time at = now + trips * trip_ + millisecond;
  const Time until = at + around(one_of({15, 50, 50, 50}) * trip_);
  next_round_ = at + around(8 * trip_);
  if (trips > 0 && chance(asks_percent_ / 3)) ask(schedule, leader, now + millisecond, false);
  if (chance(trips == 0 ? asks_percent_ : asks_percent_ / 4)) {
    // Sometimes send a burst, because several log entries may not fit in one message.
    for (auto count = one_of({1, 1, 1, 4}); count > 0; --count)
      ask(schedule, leader, at + millisecond, false);
  }
  if (chance(probes_percent_)) ask_everyone(schedule, now + around(2 * trip_));

  if (chance(restarts_percent_)) {
    const bool hits_followers = chance(30);
    for (NodeId node = 0; node < nodes_; ++node) {
      if ((node == leader) == hits_followers) continue;
      restart(schedule, node, at + quick_restart, one_of_ms({2, 2, 700}));
    }
    if (chance(50)) return;
  }
  const std::uint32_t choice = uniform_below(rng_, 14);
  heal(schedule, at);
  if (choice < 12) {
    Fault cut{Fault::cut, at, until, {leader}};
    if (nodes_ > 3 && chance(50)) cut.nodes.push_back(other_than(leader));
    stable_sort(cut.nodes);
    add_fault(schedule, std::move(cut));
  } else if (choice == 12) {
    // One follower falls behind.
    add_fault(schedule, {Fault::cut, at, until, {other_than(leader)}});
  } else if (chance(60)) {
    add_fault(schedule, {Fault::late, at, at + 3 * trip_, {leader}, until - at});
  }
}

// Waits a little before the first requests, because a longer log would keep a rival from being
// elected.
void RoundNemesis::play_bridge_round(NodeId leader, Time now, Schedule& schedule) {
  const Time at = now + around(one_of({1, 4, 6}) * trip_);
  next_round_ = at + around(10 * trip_);
  if (leader == bridge_) return restart(schedule, leader, now + millisecond, quick_restart);
  if (chance(asks_percent_)) ask_everyone(schedule, at);
  if (chance(restarts_percent_)) restart(schedule, leader, next_round_, quick_restart);
}

void RoundNemesis::react(const Message& message, Schedule& schedule) {
  const Time at = message.sent_at + millisecond;
  const NodeId sender = message.from;
  if (sender == bridge_ && chance(85)) return restart(schedule, sender, at, quick_restart);
  auto found = reactions_.find(message.body.type());
  if (found == reactions_.end()) {
    const std::uint32_t choice = chance(reactions_percent_) ? one_of({1, 1, 2, 3}) : 0;
    found = reactions_.emplace(message.body.type(), static_cast<Reaction>(choice)).first;
  }
  if (message.lost() || !chance(50)) return;
  switch (found->second) {
    case Reaction::none:
      return;
    case Reaction::restart:
      return restart(schedule, sender, at, quick_restart);
    case Reaction::cut_link: {
      const Time until = at + around(10 * trip_);
      return add_fault(schedule, {Fault::link, at, until, {sender, other_than(sender)}});
    }
    case Reaction::delay:
      return add_fault(schedule, {Fault::late, at, at + trip_, {sender}, around(12 * trip_)});
  }
}

// Ends, no later than `at`, every partition that begins before `at`.
void RoundNemesis::heal(Schedule& schedule, Time at) const {
  for (Fault& fault : schedule.faults) {
    if (fault.kind == Fault::cut && fault.from < at) fault.until = std::min(fault.until, at);
  }
}

void RoundNemesis::restart(Schedule& schedule, NodeId node, Time at, Time downtime) const {
  add_fault(schedule, {Fault::restart, at, at + downtime, {node}});
}

void RoundNemesis::add_fault(Schedule& schedule, Fault fault) const {
  fault.until = std::min(fault.until, schedule.duration);
  if (fault.from >= fault.until || schedule.faults.size() >= most_round_faults) return;
  if (allowed_.has(fault.kind)) schedule.faults.push_back(std::move(fault));
}

void RoundNemesis::ask(Schedule& schedule, NodeId node, Time at, bool reads) {
  if (at > schedule.duration || schedule.requests.size() >= most_round_requests) return;
  Request request{at, node, Operation::read, 0, last_value_ % keys_};
  if (!reads) {
    request.kind = chance(cas_percent_) ? Operation::cas : Operation::write;
    request.value = ++last_value_;
    if (request.kind == Operation::write) request.key = request.value % keys_;
  }
  schedule.requests.push_back(request);
}

// If two nodes both believe that they lead, the reads show it.
void RoundNemesis::ask_everyone(Schedule& schedule, Time at) {
  for (NodeId node = 0; node < nodes_; ++node) {
    if (chance(80)) ask(schedule, node, at, false);
    ask(schedule, node, at + 5 * trip_, true);
  }
}

}  // namespace distributed::workload
