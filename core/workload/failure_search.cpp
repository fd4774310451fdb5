#include <algorithm>
#include <utility>

#include "../text/error.hpp"
#include "run.hpp"
#include "swarm_search.hpp"

namespace distributed::workload {
namespace {

FaultKinds faults_of(const Settings& settings) {
  FaultKinds faults;
  if (settings.lose) faults.add(Fault::lose);
  if (settings.cut) faults.add(Fault::cut);
  if (settings.restart) faults.add(Fault::restart);
  return faults;
}

Settings settings_of(const Scenario& scenario) {
  Settings settings = scenario.settings;
  settings.schedule = schedule_text(scenario.schedule);
  settings.operations = static_cast<std::uint32_t>(scenario.schedule.requests.size());
  return settings;
}

const Scenario* failure_of(const SwarmSearch& swarm) {
  if (swarm.failure()) return swarm.failure();
  const auto& cut_short = swarm.last_cut_short();
  if (!cut_short || !swarm.done()) return nullptr;
  return is_inconclusive(swarm.cut_short(), swarm.runs()) ? &*cut_short : nullptr;
}

}  // namespace

FailureSearch::FailureSearch(Settings settings, std::uint32_t seeds) {
  if (seeds < 1) throw_invalid_argument("failure search: seeds is 0, must be at least 1");
  settings.disturbances.clear();
  swarm_ = std::make_shared<SwarmSearch>(
      scenario_for(settings), SwarmSearch::Plan{.faults = faults_of(settings), .runs = seeds});
  observes_ = settings.observe;
}

bool FailureSearch::done() const {
  return swarm_->done();
}

void FailureSearch::step(Program& program) {
  if (done()) return;
  // The program may throw in either of two runs, so nothing changes until both are over.
  auto swarm = std::make_shared<SwarmSearch>(*swarm_);
  swarm->step(program);
  if (const Scenario* failure = failure_of(*swarm)) {
    Settings settings = settings_of(*failure);
    settings.observe = observes_;
    const bool is_new = !found_ || found_->settings.schedule != settings.schedule ||
                        found_->settings.nodes != settings.nodes;
    if (is_new) found_ = run_workload(program, settings);
  }
  swarm_ = std::move(swarm);
  ++runs_;
  if (const auto& remarked = swarm_->remarked(); remarked && !remarked_) {
    remarked_ = settings_of(*remarked);
  }
  constexpr double before_shrinking = 0.9;
  const double share = found_ ? 1 : swarm_->runs() / static_cast<double>(swarm_->planned());
  progress_ = done() ? 1 : std::max(progress_, before_shrinking * share);
}

}  // namespace distributed::workload
