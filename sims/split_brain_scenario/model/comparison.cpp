// Runs the chosen partition off screen under each failover policy.

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {

void SplitBrainScenario::declare_comparison() {
  controls_.button("compare-rules", texts::compare_rules, [this] { rerun_comparison(); })
      .in_experiment(texts::ask_rules)
      .on_request();
}

void SplitBrainScenario::forget_results() {
  past_results_ = {};
  comparison_.reset();
  has_just_compared_ = false;
}

// Any conflict is resolved with last-write-wins.
PolicyResult SplitBrainScenario::simulate_policy(Promotion policy,
                                                 distributed::Generator rng) const {
  SplitBrainScenario other{0};
  other.settings_ = settings_;
  other.settings_.promotion = policy;
  other.settings_.by_hand = other.settings_.holds_writes = other.settings_.has_retries = false;
  other.begin_episode(rng);
  other.partition();
  other.run(1min);
  other.heal();
  other.run(1min);
  other.resolve();
  other.run(1min);
  return other.result();
}

const Comparison& SplitBrainScenario::comparison() const {
  if (comparison_) return *comparison_;
  // A separate generator, because looking at the comparison must not change the run.
  distributed::Generator rng{1};
  Comparison results;
  for (std::size_t rule = 0; rule < results.size(); ++rule) {
    results[rule] = simulate_policy(static_cast<Promotion>(rule), rng.split());
  }
  return comparison_.emplace(results);
}

void SplitBrainScenario::rerun_comparison() {
  if (!settings_.sides().splits()) return;
  std::string losses;
  Comparison& results = comparison_.emplace();
  for (std::size_t rule = 0; rule < past_results_.size(); ++rule) {
    past_results_[rule] = results[rule] =
        simulate_policy(static_cast<Promotion>(rule), rng_.split());
    losses = listed(losses, fill(texts::losses_in_list, {{"rule", texts::promotions[rule].label},
                                                         {"count", results[rule].lost}}));
  }
  record_.mark(now(), MarkKind::settled, "compared", fill(texts::compared, {{"losses", losses}}));
  has_just_compared_ = !protocol_.split() && !in_conflict() && !moving();
}

}  // namespace microsims::split_brain
