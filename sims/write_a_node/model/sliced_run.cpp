#include "write_a_node/model/sliced_run.hpp"

#include <algorithm>
#include <utility>

namespace microsims::write_a_node_sim {
namespace {

// It decides only when work is repeated, and never what a run does.
thread_local std::uint64_t runs_begun = 0;

}  // namespace

SlicedRun::SlicedRun(std::unique_ptr<workload::Program> program, workload::Trial trial)
    : program_(std::move(program)),
      nemesis_(std::move(trial.nemesis)),
      number_(++runs_begun),
      player_(*this, std::move(trial.scenario), nemesis_.get()) {}

bool SlicedRun::advance() {
  for (cost_ = 0; cost_ < slice_cost && !player_.done();) player_.step();
  return player_.done();
}

double SlicedRun::progress() const {
  const Time longest = scenario().schedule.duration + scenario().settings.recovery;
  return std::min(1.0, static_cast<double>(player_.now()) / static_cast<double>(longest));
}

bool SlicedRun::is_interrupted() const {
  return number_ != runs_begun;
}

workload::Effects SlicedRun::handle(const workload::Call& call) {
  constexpr std::uint64_t cost_of_start = 100, bytes_per_unit = 100, steps_per_unit = 2000;
  workload::Effects effects = program_->handle(call);
  std::uint64_t bytes = effects.state.size() + (call.body ? call.body->json.size() : 0);
  for (const workload::Effects::Send& sent : effects.sent) bytes += sent.body.json.size();
  cost_ += (call.kind == workload::Call::start ? cost_of_start : 1) + bytes / bytes_per_unit +
           effects.steps / steps_per_unit;
  return effects;
}

}  // namespace microsims::write_a_node_sim
