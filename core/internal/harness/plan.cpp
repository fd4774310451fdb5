#include "plan.hpp"

#include <algorithm>

#include "../../random/distributions.hpp"
#include "../lists.hpp"
#include "ambush.hpp"

namespace distributed::simulation {
namespace {

// These hold for a whole run.
constexpr Fault lasting_faults[] = {Fault::clock_offset, Fault::clock_drift, Fault::torn_write};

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
    if (!is_enabled(fault, test) ||
        std::count(std::begin(lasting_faults), std::end(lasting_faults), fault) > 0)
      continue;
    enable({Step::Kind::fault, static_cast<std::size_t>(fault)}, 0.5, 3);
  }
  enable({Step::Kind::restart}, 0.8, 4);
  enable({Step::Kind::heal}, 0.7, 2);
  const auto is_pause = [](const Step& step) {
    return step.kind == Step::Kind::fault && static_cast<Fault>(step.which) == Fault::pause;
  };
  if (std::any_of(mix.begin(), mix.end(), is_pause)) enable({Step::Kind::resume}, 0.9, 4);
  if (bernoulli(rng, 0.25)) {  // such a run is played twice
    for (std::size_t which = 0; which < test.invalid_calls.size(); ++which) {
      enable({Step::Kind::invalid_call, which}, 0.5, 1);
    }
  }
  enable({Step::Kind::wait}, 1, 2 + static_cast<std::uint32_t>(mix.size()));
  return mix;
}

// Steps that follow closely on one another seldom let a timeout expire. So some runs leave time
// between their steps, and some first let the cluster elect a leader or hand out its leases.
void add_idle_time(std::vector<Step>& steps, Generator& rng) {
  if (bernoulli(rng, 0.5)) {
    const std::size_t most_paces = 2 + uniform_below(rng, 31);
    for (Step& step : steps) {
      if (step.kind == Step::Kind::wait && bernoulli(rng, 0.4))
        step = {Step::Kind::idle, most_paces, step.seed, step.serial};
    }
  }
  // The clocks, which have no serial, must be set before any time passes.
  const auto first =
      std::find_if(steps.begin(), steps.end(), [](const Step& step) { return step.serial > 0; });
  if (first != steps.end() && bernoulli(rng, 0.5))
    steps.insert(first, {Step::Kind::idle, 100, rng()});
}

// Fills a run up to `count` steps that keep the clients busy, with this share of other steps.
void add_work(std::vector<Step>& steps, std::uint32_t count, std::vector<Step> mix,
              double share_of_mix, std::size_t most_paces, Generator& rng) {
  std::vector<Step> operations = mix;
  std::erase_if(operations, [](const Step& step) { return step.kind != Step::Kind::operation; });
  std::erase_if(mix, [](const Step& step) { return step.kind == Step::Kind::invalid_call; });
  const double share_of_operations = 0.15 + 0.3 * uniform_unit(rng);
  // A protocol that decides only once has no races unless its first requests come together.
  for (std::uint32_t left = uniform_below(rng, 5); left > 0 && !operations.empty(); --left)
    steps.push_back(random_item(rng, operations));
  while (steps.size() < count) {
    if (bernoulli(rng, share_of_mix)) {
      steps.push_back(random_item(rng, mix));
    } else if (!operations.empty() && bernoulli(rng, share_of_operations)) {
      steps.push_back(random_item(rng, operations));
    } else {
      steps.push_back({Step::Kind::idle, most_paces});
    }
  }
  steps.resize(count);
}

// The ambushes come first, and wait in a chain. Each strike ends the current idle step, so operations
// follow closely on it.
std::vector<Step> draw_ambush_run(const std::vector<Step>& mix, std::uint32_t count,
                                  Generator& rng) {
  std::vector<Step> styles(1 + uniform_below(rng, 3), {Step::Kind::ambush});
  for (Step& style : styles) style.which = static_cast<std::uint32_t>(rng());
  const bool is_succession = bernoulli(rng, 0.35);
  if (is_succession)
    styles = {
        {Step::Kind::ambush, bernoulli(rng, 0.8) ? succession_by_cuts : succession_by_crashes}};
  std::vector<Step> steps;
  if (bernoulli(rng, 0.5)) steps.push_back({Step::Kind::idle, 40});
  if (!is_succession && bernoulli(rng, 0.2)) steps.push_back({Step::Kind::noise});
  for (std::uint32_t left = 1 + count / 6; left > 0; --left)
    steps.push_back(random_item(rng, styles));
  const double share_of_mix = bernoulli(rng, 0.25) ? 0.15 : 0;
  add_work(steps, count, mix, share_of_mix, random_item<std::size_t>(rng, {3, 6, 12, 24}), rng);
  return steps;
}

std::vector<Step> draw_noisy_run(const std::vector<Step>& mix, std::uint32_t count,
                                 Generator& rng) {
  std::vector<Step> steps;
  if (bernoulli(rng, 0.5)) steps.push_back({Step::Kind::idle, 40});
  steps.push_back({Step::Kind::noise});
  const double share_of_mix = bernoulli(rng, 0.6) ? 0.25 : 0;
  add_work(steps, count, mix, share_of_mix, random_item<std::size_t>(rng, {1, 2, 4}), rng);
  return steps;
}

enum class Run : std::uint8_t { independent_faults, ambushes, noise };

Run draw_kind_of_run(const ProtocolTest& test, Generator& rng) {
  const double drawn = uniform_unit(rng);
  if (!test.traits.is_cluster || drawn < 0.12) return Run::independent_faults;
  return drawn < 0.34 ? Run::noise : Run::ambushes;
}

Plan draw_plan(const ProtocolTest& test, Run run, std::uint32_t usual_steps, Generator& rng) {
  Plan plan{.options_seed = rng(), .repair_seed = rng(), .steps = {}};
  const std::vector<Step> mix = draw_mix(test, rng);
  // The clocks are set first, so that none jumps. They are steps so that the shrinker can drop them.
  for (const Fault fault : lasting_faults) {
    if (!is_enabled(fault, test) || !bernoulli(rng, 0.75)) continue;
    plan.steps.push_back({Step::Kind::fault, static_cast<std::size_t>(fault), rng()});
  }
  const std::uint32_t most_steps = test.options.steps.value_or(usual_steps);
  const std::uint32_t count = most_steps == 0 ? 0 : 1 + uniform_below(rng, most_steps);
  std::vector<Step> steps;
  if (run == Run::ambushes) steps = draw_ambush_run(mix, count, rng);
  if (run == Run::noise) steps = draw_noisy_run(mix, count, rng);
  while (steps.size() < count) steps.push_back(random_item(rng, mix));
  for (Step& step : steps) {
    step.seed = rng();
    step.serial = ++plan.last_serial;
    plan.steps.push_back(step);
  }
  if (run == Run::independent_faults) add_idle_time(plan.steps, rng);
  return plan;
}

}  // namespace

Time random_time(Generator& rng, Time most) {
  return microseconds(static_cast<double>(most) * uniform_unit(rng));
}

bool is_left_out(Fault fault, const HarnessOptions& options) {
  // These are crashes too, so they would break a protocol that doesn't tolerate crashes.
  const bool is_crash =
      fault == Fault::power_loss || fault == Fault::crash_before_sync || fault == Fault::torn_write;
  return contains(options.without, fault) || (is_crash && contains(options.without, Fault::crash));
}

const char* missing_for(Fault fault, const ProtocolTest& test) {
  constexpr const char* cluster = "a protocol that derives from Cluster";
  const ProtocolTest::Traits& traits = test.traits;
  const ClockBounds clocks = test.options.clocks.value_or(ClockBounds{});
  switch (fault) {
    case Fault::pause:
      return traits.is_cluster ? nullptr : cluster;
    case Fault::crash_before_sync:
    case Fault::torn_write:
      return traits.has_disk ? nullptr : "a ProtocolBase with a Disk";
    case Fault::client_crash:
      return traits.has_mortal_clients ? nullptr
                                       : "a ProtocolBase with a Memory or on_client_restart()";
    case Fault::clock_offset:
      if (!traits.has_local_time) return "a ProtocolBase";
      return clocks.max_offset > 0 ? nullptr : "a max_offset in the option clocks";
    case Fault::clock_drift:
      if (!traits.is_cluster) return cluster;
      return clocks.max_drift > 0 ? nullptr : "a max_drift in the option clocks";
    default:
      return nullptr;
  }
}

bool is_enabled(Fault fault, const ProtocolTest& test) {
  return !is_left_out(fault, test.options) && missing_for(fault, test) == nullptr;
}

Plan plan_run(const ProtocolTest& test, std::uint64_t seed) {
  Generator rng{seed};
  // Long runs start at once, so that a search of any size finds the bugs that need one.
  if (seed % 8 == 0) return draw_plan(test, Run::independent_faults, 300, rng);
  const Run run = draw_kind_of_run(test, rng);
  return draw_plan(test, run, run == Run::independent_faults ? 60 : 120, rng);
}

Plan plan_plain_run(const ProtocolTest& test, std::uint64_t seed) {
  Generator rng{seed};
  return draw_plan(test, Run::independent_faults, 60, rng);
}

}  // namespace distributed::simulation
