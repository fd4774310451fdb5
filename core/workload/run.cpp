#include "run.hpp"

#include <algorithm>
#include <array>

#include "internal/workload/checks.hpp"
#include "plan.hpp"
#include "scenario.hpp"

namespace distributed::workload {

std::string_view name_of(Workload workload) {
  constexpr std::array names{"echo", "unique-ids", "broadcast", "g-counter", "lin-kv"};
  return names.at(static_cast<std::size_t>(workload));
}

std::string_view name_of(Operation::Kind kind) {
  constexpr std::array names{"echo", "generate", "broadcast", "add", "read", "write", "cas"};
  return names.at(kind);
}

Time Settings::timeout() const {
  check_schedule({.delay = delay, .jitter = jitter});
  return std::max(simulation::seconds(5), 10 * rounded_up(delay + jitter));
}

Run run_workload(Program& program, const Settings& settings) {
  return run_scenario(program, scenario_for(settings));
}

}  // namespace distributed::workload
