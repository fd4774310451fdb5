#include "swarm_search.hpp"

#include <algorithm>
#include <utility>

#include "../random/distributions.hpp"
#include "judge.hpp"
#include "nemesis.hpp"
#include "round_nemesis.hpp"

namespace distributed::workload {
namespace {

constexpr std::uint32_t small_runs = 4;
// The minimum number of runs, however expensive the program is.
constexpr std::uint32_t fewest_runs = 12;
constexpr Time shortest = simulation::seconds(1.5);
constexpr Time growth_per_run = simulation::seconds(0.25);
constexpr std::uint32_t rounds_percent = 80, mutated_percent = 50, minority_percent = 12;
// Elections are random, so a correct program can miss a deadline by bad luck. After the first run,
// such a failure counts only if this many reruns fail too.
constexpr std::uint32_t repeats_of_suspect = 4;
// Ambushes come on top of Plan::runs, and their budget is this percentage of Plan::effort.
constexpr std::uint32_t most_ambushes = 48, ambush_effort_percent = 12;
// A program that takes longer than this to accept its first write would sit out most of the rounds.
constexpr Time slow_start = simulation::seconds(3);

// How many runs fit into the budget, judging by those so far.
std::uint32_t affordable_runs(std::uint32_t runs, std::uint64_t effort, std::uint64_t budget,
                              std::uint32_t most) {
  const std::uint64_t affordable = budget * runs / std::max<std::uint64_t>(effort, 1);
  return std::max(runs, static_cast<std::uint32_t>(std::min<std::uint64_t>(affordable, most)));
}

bool may_be_bad_luck(const Scenario& scenario, const Verdict& verdict) {
  if (verdict.kind == Verdict::no_recovery) return true;
  return scenario.must_replicate &&
         (verdict.kind == Verdict::no_answer || verdict.kind == Verdict::only_errors);
}

// Three nodes are the cheapest to run and the easiest to follow. Some bugs need five, or an even
// number.
std::uint32_t draw_nodes(std::uint32_t chosen, Generator& rng) {
  const std::uint32_t tenth = uniform_below(rng, 10);
  return tenth < 6 ? 3 : tenth < 8 ? 5 : tenth < 9 ? 4 : std::max(chosen, 3U);
}

}  // namespace

SwarmSearch::SwarmSearch(Scenario first, const Plan& plan)
    : first_(std::move(first)), plan_(plan), seeds_(first_.settings.seed) {
  first_.settings.disturbances.clear();
  first_.settings.observe = false;
}

std::uint32_t SwarmSearch::planned_before_ambushes() const {
  return runs_ < fewest_runs ? plan_.runs
                             : affordable_runs(runs_, effort_, plan_.effort, plan_.runs);
}

std::uint32_t SwarmSearch::planned() const {
  if (!ambush_.is_ready()) return planned_before_ambushes();
  if (ambush_.runs() < Ambush::full_turn) return planned_before_ambushes() + most_ambushes;
  return runs_ + affordable_runs(ambush_.runs(), effort_of_ambushes_,
                                 plan_.effort * ambush_effort_percent / 100, most_ambushes);
}

bool SwarmSearch::is_guided() const {
  return first_.settings.workload == Workload::lin_kv;
}

bool SwarmSearch::is_next_small() const {
  return runs_ > 0 && runs_ <= small_runs;
}

void SwarmSearch::crash_minority(Scenario& scenario, Generator& rng) const {
  if (!plan_.faults.has(Fault::crash) || uniform_below(rng, 100) >= minority_percent) return;
  Schedule& schedule = scenario.schedule;
  const std::uint32_t nodes = scenario.settings.nodes;
  for (const NodeId node : sample(rng, nodes, (nodes - 1) / 2)) {
    const Time at = time_between(rng, millisecond, schedule.duration - millisecond);
    schedule.faults.push_back({Fault::crash, at, schedule.duration, {node}});
  }
}

Trial SwarmSearch::plan_rounds(Scenario scenario, Generator& rng) const {
  const bool waits = ambush_.earliest() > slow_start && uniform_below(rng, 3) > 0;
  const bool mutates = !waits && corpus_.size() > 0 && uniform_below(rng, 100) < mutated_percent;
  if (mutates) {
    scenario = corpus_.pick(rng);
  } else {
    scenario.schedule = {.duration = waits ? ambush_.earliest() : 0};
  }
  // A program with slow heartbeats is also slow to elect leaders.
  const Time longest = profile_.silence() * (mutates ? 12 : 22);
  const Time more = rounded_up(std::max(shortest, longest / (1 + cut_short_)));
  auto nemesis =
      std::make_unique<RoundNemesis>(scenario.settings.nodes, plan_.faults, profile_, rng.split());
  nemesis->extend(scenario.schedule, time_between(rng, rounded_up(more / 3), more));
  if (!mutates) crash_minority(scenario, rng);
  return {std::move(scenario), std::move(nemesis)};
}

void SwarmSearch::learn_from_repeat(Suspect& suspect, const Run& run) {
  ++suspect.repeats;
  effort_ += effort_of(run);
  if (run.verdict.passed()) return suspect_.reset();
  if (suspect.repeats < repeats_of_suspect) return;
  shrinker_.emplace(std::move(suspect.scenario), suspect.run);
  suspect_.reset();
}

Trial SwarmSearch::explore(Generator rng) const {
  const bool small = is_next_small();
  Scenario scenario = first_;
  Settings& settings = scenario.settings;
  settings.seed = 1 + uniform_below(rng, 99'999);
  settings.nodes = small ? 3 : draw_nodes(cut_short_ > 0 ? 3 : settings.nodes, rng);
  if (!small && is_guided() && !profile_.heartbeat().empty() &&
      uniform_below(rng, 100) < rounds_percent) {
    return plan_rounds(std::move(scenario), rng);
  }
  const Time grown = std::min(plan_.longest, shortest + runs_ * growth_per_run);
  const Time longest = small ? shortest : std::max(shortest, grown / (1 + cut_short_));
  auto nemesis = std::make_unique<Nemesis>(settings.workload, settings.nodes,
                                           small ? FaultKinds{} : plan_.faults, longest, rng);
  scenario.schedule = nemesis->plan();
  if (small) {
    // Fast messages or many requests could make a correct program hit a resource limit.
    scenario.schedule.delay = Schedule{}.delay;
    scenario.schedule.jitter = 0;
    scenario.schedule.requests.resize(std::min<std::size_t>(scenario.schedule.requests.size(), 8));
    return {std::move(scenario)};
  }
  crash_minority(scenario, rng);
  return {std::move(scenario), std::move(nemesis)};
}

// It draws from copies, so that a run that is abandoned leaves no trace.
std::optional<Trial> SwarmSearch::next() {
  if (done()) return std::nullopt;
  if (shrinker_) {
    std::optional<Scenario> candidate = shrinker_->next();
    return candidate ? std::optional{Trial{std::move(*candidate)}} : std::nullopt;
  }
  if (suspect_) {
    // The same scenario, with different random numbers during the recovery.
    Trial repeat{suspect_->scenario};
    Schedule& schedule = repeat.scenario.schedule;
    schedule.skips.push_back({schedule.duration, (suspect_->repeats + 1) * millisecond});
    return repeat;
  }
  if (runs_ == 0) return Trial{first_};
  const Generator rng = Generator{seeds_}.split();
  return is_next_ambush() ? Trial{Ambush{ambush_}.next(plan_.faults, rng)} : explore(rng);
}

void SwarmSearch::step(Program& program) {
  const std::optional<Trial> trial = next();
  if (!trial) return;
  ScenarioPlayer player(program, trial->scenario, trial->nemesis.get());
  Run run = player.finish();
  learn(player.scenario(), std::move(run));
}

void SwarmSearch::learn(Scenario scenario, Run run) {
  if (shrinker_) return shrinker_->learn(std::move(scenario), run);
  if (suspect_) return learn_from_repeat(*suspect_, run);
  const bool small = is_next_small();
  const bool is_ambush = is_next_ambush();
  if (runs_ > 0) {
    // Make the draws that next() made from copies.
    const Generator rng = seeds_.split();
    if (is_ambush) ambush_.next(plan_.faults, rng);
  }
  if (!is_ambush) ++runs_;
  (is_ambush ? effort_of_ambushes_ : effort_) += effort_of(run);
  survey_.learn(run);
  for (const Fault& fault : run.faults) tried_.add(fault.kind);
  if (hit_limit(run.verdict) && !small) {
    ++cut_short_;
    limit_ = run.verdict.kind;
    last_cut_short_ = std::move(scenario);
  } else if (runs_ > 1 && may_be_bad_luck(scenario, run.verdict)) {
    suspect_ = {std::move(scenario), std::move(run)};
  } else if (!run.verdict.passed()) {
    shrinker_.emplace(std::move(scenario), run);
  } else {
    // The first run has the user's settings, which may make it expensive.
    if (runs_ > 1) ambush_.learn(scenario, run);
    if (is_guided()) {
      profile_.learn(run);
      corpus_.add(scenario, run, profile_);
    }
    if (!remarked_ && !run.remarks.empty()) remarked_ = std::move(scenario);
  }
}

}  // namespace distributed::workload
