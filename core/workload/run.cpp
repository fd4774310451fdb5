#include "run.hpp"

#include <algorithm>
#include <array>

#include "plan.hpp"
#include "scenario.hpp"

namespace distributed::workload {

std::string_view name_of(Workload workload) {
  constexpr std::array names{"echo", "unique-ids", "broadcast", "g-counter", "lin-kv"};
  return names[static_cast<std::size_t>(workload)];
}

std::string_view name_of(Operation::Kind kind) {
  constexpr std::array names{"echo", "generate", "broadcast", "add", "read", "write", "cas"};
  return names[kind];
}

Time Settings::timeout() const {
  return std::max(simulation::seconds(5), 10 * rounded_up(delay + jitter));
}

Run run_workload(Program& program, const Settings& settings) {
  return run_scenario(program, scenario_for(settings));
}

}  // namespace distributed::workload
