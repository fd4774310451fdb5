#include "internal/workload/checks.hpp"

#include "text/error.hpp"
#include "workload/plan.hpp"

namespace distributed::workload {

using simulation::seconds;

void check_within(const char* name, std::int64_t value, std::int64_t low, std::int64_t high) {
  if (value >= low && value <= high) return;
  throw_invalid_argument("workload: ", name, " is ", value, ", must be from ", low, " to ", high);
}

void check_settings(const Settings& settings) {
  check_within("workload", static_cast<int>(settings.workload), 0,
               static_cast<int>(Workload::lin_kv));
  check_within("nodes", settings.nodes, 1, most_nodes);
  check_within("recovery in microseconds", settings.recovery, 0, seconds(600));
  for (const Disturbance& disturbance : settings.disturbances) {
    check_within("a disturbance's at", disturbance.at, 0, simulation::end_of_time);
    check_within("a disturbance's by", disturbance.by, 0, seconds(60));
  }
}

void check_plan(const Settings& settings) {
  check_settings(settings);
  check_within("operations", settings.operations, 1, most_operations);
  check_within("delay in microseconds", settings.delay, millisecond, seconds(10));
  check_within("jitter in microseconds", settings.jitter, 0, seconds(10));
  check_within("duration in microseconds", settings.duration, seconds(1), seconds(600));
}

void check_schedule(const Schedule& schedule) {
  for (const Time time : {schedule.duration, schedule.delay, schedule.jitter}) {
    check_within("a schedule's duration, delay or jitter", time, 0, longest_time);
  }
  for (const Skip& skip : schedule.skips) check_within("a skip's by", skip.by, 0, longest_time);
}

void check_fault(const Fault& fault) {
  check_within("a fault's kind", fault.kind, 0, Fault::crash);
  check_within("a fault's from", fault.from, 0, longest_time);
  // The run would wait forever for a node that never restarts.
  const bool ends = fault.kind != Fault::skew && fault.kind != Fault::crash;
  if (ends) check_within("a fault's until", fault.until, fault.from, longest_time);
  check_within("a fault's amount", fault.amount, fault.kind == Fault::skew ? -longest_time : 0,
               longest_time);
  const auto nodes = std::ssize(fault.nodes);
  if (fault.kind == Fault::link) check_within("a link's number of nodes", nodes, 2, 2);
  if (!ends || fault.kind == Fault::restart) check_within("a fault's number of nodes", nodes, 1, 1);
}

}  // namespace distributed::workload
