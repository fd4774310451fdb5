#include "write_a_node/search.hpp"

#include <algorithm>

#include "stage/model/words.hpp"

namespace microsims::write_a_node_sim {

std::string Goal::text_of(double figure) const {
  return in_ms ? ms_text(figure) : number_text(figure, 1);
}

bool Solved::meets_goals() const {
  for (auto set = goals.begin(); set != goals.end(); set += 3) {
    if (std::all_of(set, set + 3, [](const Goal& goal) { return goal.met(); })) return true;
  }
  return false;
}

std::vector<Search::Stage> Search::stages_for(Setup setup, std::uint32_t seed) {
  // One node agrees with itself, and one operation contradicts no other: that would prove nothing.
  setup.nodes = std::max(setup.nodes, Setup{}.nodes);
  setup.operations = std::max({setup.operations, Setup{}.operations, 2 * setup.nodes});
  // A link has 32 bits for the seed, and the search counts upwards.
  if (seed >= 0xffff'0000) seed = 1;
  // Fewer for large runs, which take longer.
  const std::uint32_t seeds = std::clamp(7200 / (setup.nodes * setup.operations), 10u, 200u);
  std::vector<Stage> stages;
  const auto add = [&](std::uint32_t count) {
    if (!stages.empty() && stages.back().settings == setup.settings(seed)) stages.pop_back();
    stages.push_back({setup.settings(seed), count});
  };
  const Demands& asked = demands_of(setup.challenge);
  add(seeds / 10);
  setup.*asked.fault = true;
  add(seeds / 10);
  setup.lose |= asked.lose;
  setup.cut |= asked.cut;
  setup.restart |= asked.restart;
  add(seeds);
  return stages;
}

Search::Search(const Setup& setup, std::uint32_t seed)
    : stages_(stages_for(setup, seed)), failures_(stages_[0].settings, stages_[0].seeds) {}

std::uint32_t Search::planned() const {
  std::uint32_t runs = 1;
  for (const Stage& stage : stages_) runs += stage.seeds;
  return runs;
}

void Search::step(workload::Program& program) {
  if (done()) return;
  ++runs_;
  if (failures_.done()) return measure(program);
  failures_.step(program);
  if (!failures_.done()) return;
  if (!remarked_) remarked_ = failures_.remarked();
  if (failures_.found()) {
    outcome_ = failures_.found()->settings;
  } else if (++stage_ < stages_.size()) {
    failures_ = workload::FailureSearch{stages_[stage_].settings, stages_[stage_].seeds};
  }
}

void Search::measure(workload::Program& program) {
  const Challenge challenge = stages_[0].settings.workload;
  const Demands& asked = demands_of(challenge);
  const Run run =
      workload::run_workload(program, Setup{challenge, asked.nodes, most_operations}.settings(1));
  if (!run.verdict.passed()) {
    outcome_ = run.settings;
    return;
  }
  outcome_ = remarked_.value_or(run.remarks.empty() ? stages_[0].settings : run.settings);
  solved_ = Solved{.runs = runs_};
  const auto add_goals = [&](double messages, double median, double slowest) {
    const workload::Figures& figures = run.figures;
    const auto ms = [](Time time) { return static_cast<double>(whole_ms(time)); };
    solved_->goals.insert(solved_->goals.end(),
                          {{"messagesPerOperation", texts::fact_per_operation,
                            figures.per_operation, messages, false},
                           {"medianMs", texts::fact_median, ms(figures.median), median, true},
                           {"slowestMs", texts::fact_slowest, ms(figures.slowest), slowest, true}});
  };
  add_goals(asked.messages, asked.median_ms, asked.slowest_ms);
  if (challenge == Challenge::broadcast) {
    add_goals(thrifty_messages, thrifty_median_ms, thrifty_slowest_ms);
  }
}

}  // namespace microsims::write_a_node_sim
