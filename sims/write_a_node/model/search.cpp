#include "write_a_node/model/search.hpp"

#include <algorithm>
#include <utility>

#include "stage/model/words.hpp"
#include "workload/requests.hpp"

namespace microsims::write_a_node_sim {
namespace {

using distributed::simulation::seconds;
using KindOfFault = workload::Fault::Kind;

// Maelstrom's 100 operations per second, and a load that even a wasteful program can take.
constexpr std::uint32_t full_load = 300, light_load = 20;

workload::SwarmSearch::Plan plan_for(const Setup& setup) {
  workload::SwarmSearch::Plan plan;
  if (setup.challenge == Challenge::raft && setup.rules == Rules::third) {
    plan = {.runs = 1500, .effort = 900'000, .longest = seconds(9)};
    plan.faults.add(KindOfFault::crash);
  } else if (setup.challenge == Challenge::raft) {
    plan = {.runs = 1000, .effort = 1'200'000, .longest = seconds(12)};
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

// The first rules have no search of their own.
Setup with_rules_for_search(Setup setup) {
  if (setup.rules == Rules::first) setup.rules = Rules::third;
  return setup;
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
    : outcome_{with_rules_for_search(setup), seed},
      swarm_(outcome_.setup.scenario(seed), plan_for(outcome_.setup)),
      measured_operations_(setup.challenge == Challenge::broadcast ? full_load : most_operations) {}

std::vector<KindOfFault> Search::faults_tried() const {
  std::vector<KindOfFault> kinds;
  for (const KindOfFault kind : workload::FaultKinds::all_and_crash) {
    if (swarm_.tried().has(kind)) kinds.push_back(kind);
  }
  return kinds;
}

std::vector<std::string> Search::missing_handlers() const {
  std::vector<std::string> types;
  for (const Operation::Kind kind : swarm_.survey().unhandled())
    types.emplace_back(workload::name_of(kind));
  return types;
}

void Search::step(workload::Program& program) {
  if (done_) return;
  if (swarm_.done()) return measure(program);
  swarm_.step(program);
  if (swarm_.done() && swarm_.failure()) show(*swarm_.failure());
}

// A schedule takes the place of every setting but the number of nodes.
void Search::show(const workload::Scenario& scenario) {
  Setup& setup = outcome_.setup;
  setup.nodes = scenario.settings.nodes;
  setup.schedule = workload::schedule_text(scenario.schedule);
  outcome_.seed = static_cast<std::uint32_t>(scenario.settings.seed);
  done_ = true;
}

void Search::measure(workload::Program& program) {
  const Challenge challenge = outcome_.setup.challenge;
  const Demands& asked = demands_of(challenge);
  const Setup setup{.challenge = challenge,
                    .nodes = asked.nodes,
                    .operations = measured_operations_,
                    .rules = outcome_.setup.rules};
  const workload::Scenario scenario = setup.scenario(1);
  const Run run = workload::run_scenario(program, scenario);
  const bool cut_short = workload::hit_limit(run.verdict);
  if (!run.verdict.passed() && !cut_short) return show(scenario);
  // The figures are complete unless the limit came while messages were still being counted.
  const bool is_measured = !cut_short || 2 * run.ended_at > 3 * run.settings.duration;
  if (!is_measured && std::exchange(measured_operations_, light_load) != light_load) return;

  done_ = true;
  cut_short_ = swarm_.cut_short() + (cut_short ? 1 : 0);
  is_measured_ = true;
  if (is_inconclusive()) return show(swarm_.last_cut_short().value_or(scenario));
  if (const auto& remarked = swarm_.remarked()) {
    show(*remarked);
  } else if (!run.remarks.empty()) {
    show(scenario);
  }
  Solved solved{.runs = tried(), .limit = cut_short ? run.verdict.kind : swarm_.limit()};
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
  if (setup.rules == Rules::third) add_warnings(solved, run);
  solved_ = std::move(solved);
}

void Search::add_warnings(Solved& solved, const Run& measured) const {
  workload::Survey survey = swarm_.survey();
  survey.learn(measured);
  // Gossip Glomers sets the counter as an exercise in using seq-kv.
  const bool is_counter = outcome_.setup.challenge == Challenge::g_counter;
  if (survey.uses_lin_kv() || (survey.uses_seq_kv() && !is_counter)) {
    solved.warnings.push_back(
        {"relies-on-service",
         fill(survey.nodes_talk() ? texts::relies_on_service : texts::never_talk,
              {{"name", survey.uses_lin_kv() ? "lin-kv" : "seq-kv"}}),
         texts::advice_without_service});
  }
  std::size_t asked = 0, served = 0;
  for (const Operation& operation : measured.operations) {
    if (operation.final) continue;
    ++asked;
    served += operation.outcome == Operation::ok || workload::tells_of_register(operation);
  }
  // A slow election may take up half of this run.
  solved.serves_requests = 5 * served >= asked;
  if (!solved.serves_requests) {
    solved.warnings.push_back({"few-served",
                               fill(texts::few_served, {{"served", served}, {"count", asked}}),
                               texts::advice_serve_sooner});
  }
}

bool Search::is_inconclusive() const {
  return outcome_.setup.rules == Rules::third && 10 * cut_short_ > tried();
}

void Search::write(Json& json) const {
  json.member("done", done_);
  json.member("runs", tried());
  json.member("tried", tried());
  json.member("of", done_ ? tried() : planned());
  json.member("found", is_shrinking());
  json.member("cutShort", cut_short_);
  json.values("faults", faults_tried(), [](KindOfFault kind) { return fault_ids[kind]; });
  json.member("missingHandlers", missing_handlers());
  json.objects("needed",
               done_ && !is_measured_ ? needed_faults(outcome_.setup) : std::vector<NeededFault>{},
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
