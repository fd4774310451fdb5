#include "plan.hpp"

#include "../order/stable_sort.hpp"
#include "../random/distributions.hpp"
#include "internal/workload/checks.hpp"

namespace distributed::workload {
namespace {

// The first operation is never a read or a cas, so that even the shortest run has something to
// judge.
Operation::Kind draw_kind(Workload workload, bool first, Generator& rng) {
  const std::uint32_t sixth = first ? 0 : uniform_below(rng, 6);
  if (workload == Workload::echo) return Operation::echo;
  if (workload == Workload::unique_ids) return Operation::generate;
  if (workload == Workload::lin_kv) {
    return sixth < 2 ? Operation::write : sixth < 4 ? Operation::cas : Operation::read;
  }
  if (sixth >= 3) return Operation::read;
  return workload == Workload::broadcast ? Operation::broadcast : Operation::add;
}

}  // namespace

Time time_between(Generator& rng, Time low, Time high) {
  const Time choices = high / millisecond - low / millisecond + 1;
  check_within("the number of milliseconds to choose from", choices, 1, UINT32_MAX);
  return (low / millisecond + uniform_below(rng, static_cast<std::uint32_t>(choices))) *
         millisecond;
}

std::vector<PlannedOperation> plan_operations(const Settings& settings, Generator rng) {
  check_plan(settings);
  std::vector<Time> times(settings.operations);
  for (Time& time : times) time = time_between(rng, 100 * millisecond, settings.duration);
  stable_sort(times);
  std::vector<PlannedOperation> plan;
  std::vector<NodeId> turns;
  for (const Time time : times) {
    if (turns.empty()) turns = sample(rng, settings.nodes, settings.nodes);
    plan.push_back({time, turns.back(), draw_kind(settings.workload, plan.empty(), rng)});
    turns.pop_back();
  }
  return plan;
}

std::vector<Fault> plan_faults(const Settings& settings, Generator rng) {
  check_plan(settings);
  const auto percent = [&](Generator& from, Time low, Time high) {
    return time_between(from, settings.duration * low / 100, settings.duration * high / 100);
  };
  Generator of_cut = rng.split();
  std::vector<Fault> faults;
  if (settings.lose && settings.nodes > 1) {
    faults.push_back({Fault::lose, 0, rounded_up(settings.duration)});
  }
  if (settings.cut && settings.nodes > 1) {
    Fault cut{Fault::cut, percent(of_cut, 10, 29), percent(of_cut, 65, 90)};
    cut.nodes = sample(of_cut, settings.nodes, 1 + uniform_below(of_cut, settings.nodes / 2));
    stable_sort(cut.nodes);
    faults.push_back(cut);
  }
  const auto restart = [&](Time earliest, Time latest) {
    const Time from = percent(rng, earliest, latest);
    const Time until = from + percent(rng, 5, 15);
    faults.push_back({Fault::restart, from, until, {uniform_below(rng, settings.nodes)}});
  };
  if (settings.restart) {
    restart(35, 55);
    if (bernoulli(rng, 0.5)) restart(72, 85);
  }
  return faults;
}

Operation::Kind final_kind(Workload workload) {
  if (workload == Workload::echo) return Operation::echo;
  return workload == Workload::unique_ids ? Operation::generate : Operation::read;
}

std::string grid_topology(std::uint32_t nodes) {
  check_within("nodes", nodes, 1, most_nodes);
  std::uint32_t side = 1;
  while (side * side < nodes) ++side;
  const auto quoted = [](NodeId node) { return '"' + node_name(node) + '"'; };
  std::string json;
  for (NodeId node = 0; node < nodes; ++node) {
    std::vector<std::string> neighbors;
    if (node + side < nodes) neighbors.push_back(quoted(node + side));
    if (node >= side) neighbors.push_back(quoted(node - side));
    if ((node + 1) % side != 0 && node + 1 < nodes) neighbors.push_back(quoted(node + 1));
    if (node % side != 0) neighbors.push_back(quoted(node - 1));
    json += (node == 0 ? '{' : ',') + quoted(node) + ':' + json_list(neighbors);
  }
  return json + '}';
}

}  // namespace distributed::workload
