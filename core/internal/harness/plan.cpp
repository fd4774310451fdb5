#include "plan.hpp"

#include <algorithm>

#include "../../random/distributions.hpp"

namespace distributed::simulation {
namespace {

// The kinds of step that a run uses, each listed once for every unit of its weight. Leaving kinds
// out finds more than mixing them all, because one kind often undoes what another has set up.
std::vector<Step> draw_mix(const ProtocolTest& test, Generator& rng) {
  std::vector<Step> mix;
  const auto enable = [&](Step step, double probability, std::uint32_t greatest_weight) {
    if (bernoulli(rng, probability)) {
      mix.insert(mix.end(), 1 + uniform_below(rng, greatest_weight), step);
    }
  };
  for (std::size_t which = 0; which < test.operations.size(); ++which) {
    enable({Step::Kind::operation, which}, 0.8, 6);
  }
  for (const Fault fault : all_faults) {
    if (!is_enabled(fault, test.options)) continue;
    enable({Step::Kind::fault, static_cast<std::size_t>(fault)}, 0.5, 3);
  }
  enable({Step::Kind::restart}, 0.8, 4);
  enable({Step::Kind::heal}, 0.7, 2);
  if (bernoulli(rng, 0.25)) {  // such a run is played twice
    for (std::size_t which = 0; which < test.invalid_calls.size(); ++which) {
      enable({Step::Kind::invalid_call, which}, 0.5, 1);
    }
  }
  enable({Step::Kind::wait}, 1, 2 + static_cast<std::uint32_t>(mix.size()));
  return mix;
}

}  // namespace

bool is_enabled(Fault fault, const HarnessOptions& options) {
  const auto is_left_out = [&](Fault kind) {
    return std::find(options.without.begin(), options.without.end(), kind) != options.without.end();
  };
  // A power loss is a crash too, so it would break a protocol that doesn't tolerate crashes.
  if (fault == Fault::power_loss && is_left_out(Fault::crash)) return false;
  return !is_left_out(fault);
}

Plan plan_run(const ProtocolTest& test, std::uint64_t seed) {
  Generator rng{seed};
  Plan plan{.options_seed = rng(), .repair_seed = rng(), .steps = {}};
  const std::vector<Step> mix = draw_mix(test, rng);
  // Long runs start at once, so that a search of any size finds the bugs that need one.
  const std::uint32_t most_steps = test.options.steps.value_or(seed % 8 == 0 ? 300 : 60);
  const std::int64_t steps = most_steps == 0 ? 0 : 1 + uniform_below(rng, most_steps);
  for (std::int64_t serial = 1; serial <= steps; ++serial) {
    Step step = mix[uniform_below(rng, static_cast<std::uint32_t>(mix.size()))];
    step.seed = rng();
    step.serial = serial;
    plan.steps.push_back(step);
  }
  plan.last_serial = steps;
  return plan;
}

}  // namespace distributed::simulation
