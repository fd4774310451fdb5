#include "write_a_node/model/search.hpp"

#include <algorithm>
#include <utility>

#include "stage/model/words.hpp"
#include "workload/answers.hpp"
#include "workload/judge.hpp"

namespace microsims::write_a_node_sim {
namespace {

using distributed::simulation::seconds;
using KindOfFault = workload::Fault::Kind;

// Maelstrom's 100 operations per second, and a load that even a wasteful program can take.
constexpr std::uint32_t full_load = 300, light_load = 20;

workload::SwarmSearch::Plan plan_for(const Setup& setup) {
  workload::SwarmSearch::Plan plan;
  if (setup.challenge == Challenge::raft) {
    plan = {.runs = 1500, .effort = 900'000, .longest = seconds(9)};
    plan.faults.add(KindOfFault::crash);
  } else if (setup.challenge == Challenge::lin_kv) {
    plan = {.runs = 400, .effort = 600'000, .longest = seconds(12)};
  }
  const Demands& asked = demands_of(setup.challenge);
  if (setup.lose || asked.lose) plan.faults.add(KindOfFault::lose);
  if (setup.restart || asked.restart) plan.faults.add(KindOfFault::restart);
  if (setup.cut || asked.cut) {
    plan.faults.add(KindOfFault::cut);
    plan.faults.add(KindOfFault::link);
  }
  plan.faults.add(KindOfFault::late);
  plan.faults.add(KindOfFault::skew);
  return plan;
}

std::uint32_t seeds_for(const Setup& setup) {
  if (setup.seeds > 0) return setup.seeds;
  // One search misses some of Raft's rarer bugs.
  return setup.challenge == Challenge::raft ? 5 : 1;
}

std::vector<workload::SwarmSearch> swarms_for(const Setup& setup, std::uint32_t seed) {
  std::vector<workload::SwarmSearch> swarms;
  const auto add_seeds = [&](const Setup& searched, std::uint32_t first_seed) {
    for (std::uint32_t i = 0; i < seeds_for(setup); ++i) {
      swarms.emplace_back(searched.scenario_for_search(first_seed + i), plan_for(searched));
    }
  };
  if (setup.seeds > 0) {
    add_seeds(setup, seed);
    return swarms;
  }
  constexpr std::uint32_t standard_seed = 1, most_standard_nodes = 5;
  const Setup standard{.challenge = setup.challenge};
  const workload::Scenario own = setup.scenario_for_search(seed);
  if (own != standard.scenario_for_search(standard_seed)) {
    workload::SwarmSearch::Plan plan = plan_for(setup);
    if (plan.faults == plan_for(standard).faults && setup.nodes <= most_standard_nodes)
      plan.runs = 1;
    swarms.emplace_back(own, plan);
  }
  add_seeds(standard, standard_seed);
  return swarms;
}

void check_availability(Solved& solved, const Run& measured) {
  std::size_t asked = 0, served = 0;
  for (const Operation& operation : measured.operations) {
    if (operation.final) continue;
    ++asked;
    served += workload::was_served(operation);
  }
  // A slow election may take up half of this run.
  solved.serves_requests = 5 * served >= asked;
  if (!solved.serves_requests) {
    solved.warnings.push_back({"few-served",
                               fill(texts::few_served, {{"served", served}, {"count", asked}}),
                               texts::advice_serve_sooner});
  }
}

}  // namespace

std::string Goal::text_of(double figure) const {
  return in_ms ? ms_text(figure) : number_text(figure, 1);
}

bool Solved::meets_goals() const {
  if (!serves_requests) return false;
  for (auto set = goals.begin(); set != goals.end(); set += 3) {
    if (std::all_of(set, set + 3, [](const Goal& goal) { return goal.met(); })) return true;
  }
  return false;
}

Search::Search(const Setup& setup, std::uint32_t seed)
    : outcome_{setup, seed},
      seeds_(seeds_for(setup)),
      swarms_(swarms_for(setup, seed)),
      measured_operations_(setup.challenge == Challenge::broadcast ? full_load : most_operations) {}

std::uint32_t Search::tried() const {
  std::uint32_t runs = is_measured_ ? 1 : 0;
  for (const workload::SwarmSearch& each : swarms_) runs += each.runs();
  return runs;
}

// A search learns what it can afford as it goes, so those from later seeds count like the current one.
std::uint32_t Search::planned() const {
  const std::size_t typical = std::max<std::size_t>(current_, swarms_.size() - seeds_);
  std::uint32_t runs = 1;
  for (std::size_t i = 0; i < swarms_.size(); ++i) runs += swarms_[std::min(i, typical)].planned();
  return runs;
}

std::vector<KindOfFault> Search::faults_tried() const {
  std::vector<KindOfFault> kinds;
  for (const KindOfFault kind : workload::FaultKinds::all_and_crash) {
    const auto has_tried = [kind](const auto& each) { return each.tried().has(kind); };
    if (std::any_of(swarms_.begin(), swarms_.end(), has_tried)) kinds.push_back(kind);
  }
  return kinds;
}

std::vector<std::string> Search::missing_handlers() const {
  std::vector<std::string> types;
  for (const Operation::Kind kind : swarm().survey().unhandled())
    types.emplace_back(workload::name_of(kind));
  return types;
}

workload::Trial Search::next() {
  if (has_outcome_) return {outcome_.setup.observed_scenario(outcome_.seed)};
  if (swarm().done() && !swarm().failure() && current_ + 1 < swarms_.size()) ++current_;
  if (auto trial = swarms_[current_].next()) return std::move(*trial);
  if (const workload::Scenario* failure = swarm().failure()) {
    show(*failure);
    return next();
  }
  const Challenge challenge = outcome_.setup.challenge;
  const Setup measured{.challenge = challenge,
                       .nodes = demands_of(challenge).nodes,
                       .operations = measured_operations_};
  return {measured.scenario_for_search(1)};
}

void Search::learn(const workload::Scenario& scenario, Run run) {
  if (has_outcome_) {
    shown_ = std::make_shared<const RecordedRun>(std::move(run), scenario);
  } else if (swarm().done()) {
    measure(scenario, run);
  } else {
    swarms_[current_].learn(scenario, std::move(run));
  }
}

// A schedule takes the place of every setting but the number of nodes.
void Search::show(const workload::Scenario& scenario) {
  Setup& setup = outcome_.setup;
  setup.nodes = scenario.settings.nodes;
  setup.schedule = workload::schedule_text(scenario.schedule);
  outcome_.seed = static_cast<std::uint32_t>(scenario.settings.seed);
  has_outcome_ = true;
}

void Search::measure(const workload::Scenario& scenario, const Run& run) {
  const Challenge challenge = outcome_.setup.challenge;
  const Demands& asked = demands_of(challenge);
  const bool cut_short = workload::hit_limit(run.verdict);
  if (!run.verdict.passed() && !cut_short) return show(scenario);
  // The figures are complete unless the limit came while messages were still being counted.
  const bool is_measured = !cut_short || 2 * run.ended_at > 3 * run.settings.duration;
  if (!is_measured && std::exchange(measured_operations_, light_load) != light_load) return;

  has_outcome_ = true;
  is_measured_ = true;
  Solved solved{.runs = tried(), .limit = run.verdict.kind};
  const workload::Scenario* last_cut_short = &scenario;
  const workload::Scenario* remarked = run.remarks.empty() ? nullptr : &scenario;
  cut_short_ = cut_short ? 1 : 0;
  for (const workload::SwarmSearch& each : swarms_) {
    cut_short_ += each.cut_short();
    if (const auto& found = each.remarked()) remarked = &*found;
    if (const auto& found = each.last_cut_short()) {
      last_cut_short = &*found;
      solved.limit = each.limit();
    }
  }
  if (is_inconclusive()) return show(*last_cut_short);
  if (remarked) show(*remarked);
  const auto add_goals = [&](double messages, double median, double slowest) {
    const workload::Figures& figures = run.figures;
    const auto ms = [](Time time) { return static_cast<double>(whole_ms(time)); };
    solved.goals.insert(
        solved.goals.end(),
        {{"messagesPerOperation", texts::fact_per_operation, figures.per_request, messages, false},
         {"medianMs", texts::fact_median, ms(figures.median), median, true},
         {"slowestMs", texts::fact_slowest, ms(figures.slowest), slowest, true}});
  };
  add_goals(asked.messages, asked.median_ms, asked.slowest_ms);
  if (challenge == Challenge::broadcast) {
    add_goals(low_traffic_messages, low_traffic_median_ms, low_traffic_slowest_ms);
  }
  check_availability(solved, run);
  solved_ = std::move(solved);
}

bool Search::is_inconclusive() const {
  // The runs of one search mustn't make up for another's.
  const auto hit_limits = [](const workload::SwarmSearch& each) {
    return workload::is_inconclusive(each.cut_short(), each.runs());
  };
  return is_measured_ && (workload::is_inconclusive(cut_short_, tried()) ||
                          std::any_of(swarms_.end() - static_cast<std::ptrdiff_t>(seeds_),
                                      swarms_.end(), hit_limits));
}

void Search::write(Json& json) const {
  json.member("done", done());
  json.member("runs", tried());
  json.member("tried", tried());
  json.member("of", done() ? tried() : planned());
  json.member("seeds", seeds_);
  json.member("found", is_shrinking());
  json.member("cutShort", cut_short_);
  json.values("faults", faults_tried(), [](KindOfFault kind) { return fault_ids[kind]; });
  json.member("missingHandlers", missing_handlers());
  json.objects("needed",
               done() && !is_measured_ ? needed_faults(outcome_.setup) : std::vector<NeededFault>{},
               [&](const NeededFault& fault) {
                 json.member("kind", fault_ids[fault.kind]);
                 json.member("count", fault.count);
                 json.member("without", fault.without);
               });
}

std::vector<NeededFault> needed_faults(const Setup& setup) {
  const auto schedule = workload::parse_schedule(setup.schedule);
  if (!schedule) return {};
  std::vector<NeededFault> needed;
  for (const KindOfFault kind : workload::FaultKinds::all_and_crash) {
    if (schedule->count(kind) == 0) continue;
    needed.push_back(
        {kind, schedule->count(kind), workload::schedule_text(schedule->without(kind))});
  }
  return needed;
}

}  // namespace microsims::write_a_node_sim
