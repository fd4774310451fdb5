// What to do next.

#include <algorithm>

#include "grow_a_database/model.hpp"
#include "grow_a_database/text_lists.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = grow_a_database_texts;

Hint GrowADatabase::step(Remedy remedy, bool back) const {
  const auto i = static_cast<std::size_t>(remedy);
  if (remedy != remedy_) {
    return {.news = back ? texts::not_needed : texts::reasons[i],
            .words = fill(texts::choose_remedy, {{"remedy", texts::remedies[i].label}}),
            .control = "remedy",
            .value = texts::remedies[i].id};
  }
  return {.news = back ? texts::not_needed : texts::reasons[i],
          .words = back ? texts::press_take_back : texts::press_apply,
          .control = back ? "take-back" : "apply",
          .promise = back ? "taken-back" : "applied"};
}

// By law, with what has happened: the cost if all is well, more beyond the budget, far more if a promise is broken.
double GrowADatabase::badness(const Setup& setup) const {
  using namespace distributed::growth;
  const Gauges law =
      event_ == Event::machine  ? gauges_after(setup, demand_, Failure::machine, costs_)
      : event_ == Event::region ? gauges_after(setup, demand_, Failure::region, costs_)
                                : gauges(setup, demand_, costs_);
  const double busy = load_of(setup, demand_, costs_).busy(), cost = law.cost_per_hour;
  const bool is_free = !event_ && load_.busy() > 1 && cost <= present_.gauges.cost_per_hour;
  if (is_free && busy < 0.9 * load_.busy()) return busy / 100;  // the best there is
  if (busy <= 1 && reached(goals(), law, demand_)) {
    return budget() == 0 || cost <= budget() ? cost : 1e4 * (1 + cost) + 10 * busy;
  }
  const double too_old = std::max(0., law.stale_share - goals().stale_share);
  const bool at_risk = law.at_risk_seconds > goals().at_risk_seconds;
  return 1e7 + 1000 * (1 - law.answered_share) + 10 * busy + 100 * too_old + 100 * at_risk;
}

// The step after which all promises are kept for the least money, or that mends most. Where money counts it leads
// towards the cheapest set-up; elsewhere nothing that protects is taken back.
Hint GrowADatabase::way_out() const {
  if (event_ == Event::region && !setup_.second_region) {
    return step(setup_.replicas > 0 ? Remedy::region : Remedy::replica, false);
  }
  if (event_ == Event::report && setup_.replicas == 0) return step(Remedy::replica, false);
  std::optional<std::pair<Remedy, bool>> best;
  double least = badness(setup_);
  for (const Remedy remedy : all_remedies) {
    for (const bool back : {false, true}) {
      const Setup setup = with(setup_, remedy, back);
      if (setup == setup_) continue;
      const bool leads_there =
          cheapest_ && (amount_of(cheapest_->setup, remedy) < amount_of(setup_, remedy)) == back;
      if (budget() > 0 ? !leads_there : back) continue;
      const double then = badness(setup);
      if (then >= least) continue;
      best = {remedy, back};
      least = then;
    }
  }
  return best ? step(best->first, best->second) : Hint{.news = texts::no_way_out};
}

Hint GrowADatabase::hint() const {
  if (measuring()) return {.news = texts::watch};
  if (!all_kept()) {
    // A person who has used a remedy before is to think first; the answer follows if that does not suffice.
    const bool thinks = !has_tried_ && (steps_.size() > 3 || challenge_ != Challenge::none);
    const bool too_dear =
        distributed::growth::reached(goals(), present_.gauges, demand_) && budget() > 0;
    if (thinks && !has_chosen_) {
      return {.words = too_dear ? texts::think_less : texts::think, .control = "remedy"};
    }
    if (thinks && changes(remedy_, too_dear)) {
      return {.words = too_dear ? texts::press_take_back : texts::press_apply,
              .control = too_dear ? "take-back" : "apply",
              .promise = too_dear ? "taken-back" : "applied"};
    }
    return way_out();
  }
  if (all_solved()) return {.news = texts::try_cheaper};
  if (budget() > 0 || !controls_.find("grow")->is_enabled()) {
    return {.news = budget() > 0 ? "" : texts::largest,
            .words = texts::press_next_challenge,
            .control = "next-challenge",
            .promise = "challenge"};
  }
  return {.news = event_ ? texts::repaired_first : "",
          .words = has_grown_ ? texts::grow_on : texts::press_grow,
          .control = "grow",
          .promise = "grown"};
}

}  // namespace microsims
