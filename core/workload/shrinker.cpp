#include "shrinker.hpp"

#include <algorithm>
#include <bit>
#include <iterator>
#include <utility>

#include "../internal/invariant.hpp"
#include "../order/stable_sort.hpp"
#include "../simulation/shrink.hpp"
#include "judge.hpp"
#include "plan.hpp"

namespace distributed::workload {
namespace {

// The total effort budget, which bounds the wait if every run is expensive, and the effort charged
// for a run that ends in an endless loop.
constexpr std::uint64_t most_shrinking_effort = 800'000, effort_of_endless_loop = 50'000;

/// Selects one of the changes that a pass can make.
struct Attempt {
  std::size_t index, block;
  Time fails_at;
};

/// Changes the scenario, or leaves it alone if that attempt doesn't apply. Returns false once the
/// index is past the last attempt.
using Change = bool (*)(Scenario&, const Attempt&);

void end_at(Schedule& schedule, Time end) {
  schedule.duration = end;
  std::erase_if(schedule.requests, [&](const Request& request) { return request.at > end; });
  std::erase_if(schedule.faults, [&](const Fault& fault) { return fault.from >= end; });
  std::erase_if(schedule.skips, [&](const Skip& skip) { return skip.at > end; });
  for (Fault& fault : schedule.faults) fault.until = std::min(fault.until, end);
}

// The times at which a request is sent or a fault begins or ends, plus the start and end of the
// schedule, in ascending order.
std::vector<Time> moments_of(const Schedule& schedule) {
  std::vector<Time> moments{0, schedule.duration};
  for (const Request& request : schedule.requests) moments.push_back(request.at);
  for (const Fault& fault : schedule.faults)
    moments.insert(moments.end(), {fault.from, fault.until});
  stable_sort(moments);
  moments.erase(std::unique(moments.begin(), moments.end()), moments.end());
  return moments;
}

// Removes the time from `from` to `until`, with any request and any whole fault in it.
void cut_out(Schedule& schedule, Time from, Time until) {
  const auto move = [&](Time& time) { time -= std::clamp(time, from, until) - from; };
  std::erase_if(schedule.requests,
                [&](const Request& request) { return request.at > from && request.at < until; });
  for (Request& request : schedule.requests) move(request.at);
  for (Fault& fault : schedule.faults) {
    move(fault.from);
    move(fault.until);
  }
  std::erase_if(schedule.faults, [](const Fault& fault) { return fault.from == fault.until; });
  Skip added{from, until - from};
  for (Skip& skip : schedule.skips) {
    move(skip.at);
    if (skip.at == from) added.by += std::exchange(skip.by, 0);
  }
  std::erase_if(schedule.skips, [](const Skip& skip) { return skip.by == 0; });
  schedule.skips.push_back(added);
  move(schedule.duration);
}

// Swaps nodes `a` and `b` in every request and fault that starts at or after `since`.
void swap_nodes(Schedule& schedule, NodeId a, NodeId b, Time since) {
  const auto swap = [&](NodeId& node) { node = node == a ? b : node == b ? a : node; };
  for (Request& request : schedule.requests) {
    if (request.at >= since) swap(request.node);
  }
  for (Fault& fault : schedule.faults) {
    if (fault.from >= since) std::for_each(fault.nodes.begin(), fault.nodes.end(), swap);
    if (fault.kind == Fault::cut) stable_sort(fault.nodes);
  }
}

bool drop_the_end(Scenario& scenario, const Attempt& attempt) {
  Schedule& schedule = scenario.schedule;
  Time last = 0;
  for (const Request& request : schedule.requests) last = std::max(last, request.at);
  const Time ends[] = {last + millisecond, attempt.fails_at + millisecond};
  if (attempt.index >= std::size(ends)) return false;
  if (ends[attempt.index] < schedule.duration) end_at(schedule, ends[attempt.index]);
  return true;
}

bool drop_a_kind(Scenario& scenario, const Attempt& attempt) {
  if (attempt.index > std::size(FaultKinds::all)) return false;
  if (attempt.index == 0) {
    scenario.schedule.faults.clear();
  } else {
    scenario.schedule = scenario.schedule.without(FaultKinds::all[attempt.index - 1]);
  }
  return true;
}

// Keeps only the last part of the run. It tries each rotation of the node numbers, because a fresh
// cluster may elect a different leader.
bool drop_the_start(Scenario& scenario, const Attempt& attempt) {
  constexpr Time kept_ms[] = {1500, 2500, 4000, 6000, 9000};
  const NodeId nodes = scenario.settings.nodes;
  if (attempt.index >= std::size(kept_ms) * nodes) return false;
  const Time step = 500 * millisecond;
  const Time excess =
      (scenario.schedule.duration - kept_ms[attempt.index / nodes] * millisecond) / step * step;
  if (excess < 2 * step) return true;
  cut_out(scenario.schedule, 0, excess);
  for (std::size_t turn = 0; turn < attempt.index % nodes; ++turn) {
    for (NodeId node = 1; node < nodes; ++node) swap_nodes(scenario.schedule, 0, node, 0);
  }
  return true;
}

bool drop_faults(Scenario& scenario, const Attempt& attempt) {
  return simulation::erase_block(scenario.schedule.faults, attempt.index * attempt.block,
                                 attempt.block);
}

bool drop_requests(Scenario& scenario, const Attempt& attempt) {
  return simulation::erase_block(scenario.schedule.requests, attempt.index * attempt.block,
                                 attempt.block);
}

// A fault may matter only because it decides which node takes which role afterward.
bool drop_fault_and_swap(Scenario& scenario, const Attempt& attempt) {
  Schedule& schedule = scenario.schedule;
  const std::size_t nodes = std::min(scenario.settings.nodes, 5U);
  const std::size_t fault = attempt.index / (nodes * nodes);
  if (fault >= schedule.faults.size()) return false;
  const auto a = static_cast<NodeId>(attempt.index / nodes % nodes);
  const auto b = static_cast<NodeId>(attempt.index % nodes);
  if (a >= b || schedule.faults.size() > 8) return true;
  const Time since = schedule.faults[fault].from;
  simulation::erase_block(schedule.faults, fault, 1);
  swap_nodes(schedule, a, b, since);
  return true;
}

// Removes the highest-numbered nodes. Each attempt but the first swaps one of the last two nodes
// with a node that stays.
bool drop_nodes(Scenario& scenario, const Attempt& attempt) {
  const NodeId before = scenario.settings.nodes, after = before > 5 ? 5 : 3;
  if (before <= 3 || attempt.index > after * 2) return false;
  Schedule& schedule = scenario.schedule;
  if (attempt.index > 0) {
    const auto choice = static_cast<NodeId>(attempt.index - 1);
    swap_nodes(schedule, choice % after, before - 1 - choice / after, 0);
  }
  scenario.settings.nodes = after;
  for (Request& request : schedule.requests) request.node %= after;
  std::erase_if(schedule.faults, [&](Fault& fault) {
    if (std::erase_if(fault.nodes, [&](NodeId node) { return node >= after; }) == 0) return false;
    return fault.kind != Fault::cut || fault.nodes.empty();
  });
  return true;
}

bool use_ordinary_delays(Scenario& scenario, const Attempt& attempt) {
  scenario.schedule.delay = Schedule{}.delay;
  scenario.schedule.jitter = 0;
  return attempt.index == 0;
}

bool simplify_request(Scenario& scenario, const Attempt& attempt) {
  std::vector<Request>& requests = scenario.schedule.requests;
  if (attempt.index > requests.size()) return false;
  if (attempt.index == 0) {
    for (Request& request : requests) request.key = 0;
  } else if (Request& request = requests[attempt.index - 1]; request.kind == Operation::cas) {
    request.kind = Operation::write;
    request.age = 0;
  }
  return true;
}

bool shorten_fault(Scenario& scenario, const Attempt& attempt) {
  if (attempt.index / 4 >= scenario.schedule.faults.size()) return false;
  Fault& fault = scenario.schedule.faults[attempt.index / 4];
  const Time parts = attempt.index % 4 < 2 ? 2 : 5;
  const Time less = (fault.until - fault.from) / millisecond / parts * millisecond;
  if (fault.kind == Fault::skew || less < 100 * millisecond) return true;
  if (attempt.index % 2 == 0) {
    fault.until -= less;
  } else {
    fault.from += less;
  }
  return true;
}

// Cuts out round amounts of time, which are the most likely to keep periodic timers in step.
bool drop_idle_time(Scenario& scenario, const Attempt& attempt) {
  constexpr Time amounts_ms[] = {4000, 2000, 1000, 500, 200, 100};
  const std::vector<Time> moments = moments_of(scenario.schedule);
  const std::size_t gap = attempt.index / (2 * std::size(amounts_ms));
  if (gap + 1 >= moments.size()) return false;
  const Time amount = amounts_ms[attempt.index / 2 % std::size(amounts_ms)] * millisecond;
  const Time spare = moments[gap + 1] - moments[gap] - amount;
  if (spare < 100 * millisecond) return true;
  // The nodes may still be busy early in the gap, and may already be busy late in it.
  const Time from =
      moments[gap] + spare / millisecond * (attempt.index % 2 == 0 ? 9 : 3) / 10 * millisecond;
  cut_out(scenario.schedule, from, from + amount);
  return true;
}

// Replaces the requests' values with 1, 2, 3 and so on. The second attempt keeps any value of 0,
// because the bug may depend on it.
bool renumber_values(Scenario& scenario, const Attempt& attempt) {
  std::uint32_t values = 0;
  for (Request& request : scenario.schedule.requests) {
    if (request.kind == Operation::read || request.kind == Operation::generate) continue;
    if (request.kind == Operation::add || (attempt.index == 1 && request.value == 0)) continue;
    request.value = ++values;
  }
  return attempt.index < 2;
}

// Sometimes all that a fault does is keep a write from reaching a node before a much later read. A
// read that overtakes the write shows the same bug with no fault at all.
bool race_instead_of_faults(Scenario& scenario, const Attempt& attempt) {
  constexpr std::size_t most_writes = 4;
  Schedule& schedule = scenario.schedule;
  if (scenario.settings.workload != Workload::lin_kv || scenario.must_replicate ||
      schedule.faults.empty() || attempt.index >= std::min(schedule.requests.size(), most_writes)) {
    return false;
  }
  const Request write = schedule.requests[attempt.index];
  if (write.kind == Operation::read) return true;
  const Time at = write.at + std::max(millisecond, schedule.delay / millisecond / 2 * millisecond);
  schedule.faults.clear();
  schedule.requests.push_back(
      {at, (write.node + 1) % scenario.settings.nodes, Operation::read, 0, write.key});
  schedule.duration = std::max(schedule.duration, at + millisecond);
  return true;
}

// An error's text may quote a node, a value or a time, all of which shrinking changes.
std::string without_digits(std::string text) {
  std::erase_if(text, [](char letter) { return letter >= '0' && letter <= '9'; });
  return text;
}

std::string name_of(const Scenario& candidate) {
  return std::to_string(candidate.settings.nodes) + schedule_text(candidate.schedule);
}

// The cheapest and most effective come first.
constexpr Change passes[] = {
    drop_the_end,     drop_a_kind,     drop_the_start,        drop_nodes,    drop_faults,
    drop_requests,    drop_idle_time,  drop_fault_and_swap,   shorten_fault, use_ordinary_delays,
    simplify_request, renumber_values, race_instead_of_faults};

}  // namespace

Shrinker::Shrinker(Scenario scenario, const Run& failure)
    : smallest_(std::move(scenario)),
      failure_(failure.verdict),
      // Every run that reaches a limit is expensive, and none is easier to read than another.
      done_(hit_limit(failure.verdict) || failure.verdict.kind == Verdict::internal_error) {}

bool Shrinker::is_same_failure(const Verdict& verdict) const {
  if (verdict.kind != failure_.kind) return false;
  if (verdict.kind != Verdict::program_error) return true;
  return verdict.line == failure_.line &&
         without_digits(verdict.value) == without_digits(failure_.value);
}

bool Shrinker::next_pass() {
  index_ = 0;
  block_ /= 2;
  if (block_ > 0) return true;
  if (++pass_ == std::size(passes)) {
    if (!std::exchange(improved_, false)) return false;
    pass_ = 0;
  }
  const Schedule& schedule = smallest_.schedule;
  if (passes[pass_] == drop_faults) block_ = std::bit_floor(schedule.faults.size() / 2 | 1);
  if (passes[pass_] == drop_requests) block_ = std::bit_ceil(schedule.requests.size() | 1);
  return true;
}

std::optional<Scenario> Shrinker::next() {
  while (!done_) {
    Scenario candidate = smallest_;
    if (!passes[pass_](candidate, {index_, block_, failure_.at})) {
      done_ = !next_pass();
      continue;
    }
    invariant(candidate.settings.nodes <= smallest_.settings.nodes &&
                  candidate.schedule.faults.size() <= smallest_.schedule.faults.size(),
              "shrinking adds no node and no fault");
    candidate.schedule.sort();
    if (candidate != smallest_ && !tried_.contains(name_of(candidate))) return candidate;
    ++index_;
  }
  return std::nullopt;
}

void Shrinker::learn(Scenario candidate, const Run& run) {
  tried_.insert(name_of(candidate));
  effort_ += run.verdict.kind == Verdict::too_many_steps ? effort_of_endless_loop : effort_of(run);
  done_ = effort_ > most_shrinking_effort;
  if (is_same_failure(run.verdict)) {
    // The index stays, since the next item has moved up to it.
    smallest_ = std::move(candidate);
    failure_.at = run.verdict.at;
    improved_ = true;
  } else {
    ++index_;
  }
}

void Shrinker::step(Program& program) {
  if (const auto candidate = next()) learn(*candidate, run_scenario(program, *candidate));
}

}  // namespace distributed::workload
