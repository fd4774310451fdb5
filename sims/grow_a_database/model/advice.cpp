// The hint: the best next move when a target is missed.

#include <algorithm>

#include "grow_a_database/model/model.hpp"
#include "grow_a_database/text_lists.hpp"

namespace microsims {

namespace texts = grow_a_database_texts;

namespace {

GrowADatabase::Advice advise(Remedy remedy, bool undo) {
  return {
      undo ? Text{} : texts::reasons[static_cast<int>(remedy)], control_id(remedy, undo),
      fill(undo ? texts::choose_undo : texts::choose_remedy, {{"remedy", remedy_name(remedy)}})};
}

}  // namespace

// Ranks designs by their expected metrics. Missing a target is far worse than exceeding the budget,
// and otherwise the cheaper design wins.
double GrowADatabase::penalty(const Setup& setup) const {
  using namespace distributed::growth;
  const Gauges analytic =
      event_ == Event::machine  ? gauges_after(setup, demand_, Failure::machine, costs_)
      : event_ == Event::region ? gauges_after(setup, demand_, Failure::region, costs_)
                                : gauges(setup, demand_, costs_);
  const double busy = load_of(setup, demand_, costs_).busy(), cost = analytic.cost_per_hour;
  const bool is_free = !event_ && load_.busy() > 1 && cost <= present_.gauges.cost_per_hour;
  if (is_free && busy < 0.9 * load_.busy()) return busy / 100;  // tuning beats buying
  if (busy <= 1 && reached(goals(), analytic, demand_)) {
    return budget() == 0 || cost <= budget() ? cost : 1e4 * (1 + cost) + 10 * busy;
  }
  const double too_stale = std::max(0., analytic.stale_share - goals().stale_share);
  const bool at_risk = analytic.at_risk_seconds > goals().at_risk_seconds;
  return 1e7 + 1000 * (1 - analytic.answered_share) + 10 * busy + 100 * too_stale + 100 * at_risk;
}

// The single change with the lowest penalty. With a budget, it must lead toward the cheapest design.
// Without one, it never removes anything.
GrowADatabase::Advice GrowADatabase::advice() const {
  if (event_ == Event::region && !setup_.second_region) {
    return advise(setup_.replicas > 0 ? Remedy::region : Remedy::replica, false);
  }
  if (has_server_incident() && setup_.replicas == 0) return advise(Remedy::replica, false);
  std::optional<std::pair<Remedy, bool>> best;
  double least = penalty(setup_);
  for (const Remedy remedy : all_remedies) {
    for (const bool undo : {false, true}) {
      const Setup setup = with(setup_, remedy, undo);
      if (setup == setup_) continue;
      const bool leads_there =
          cheapest_ && (amount_of(cheapest_->setup, remedy) < amount_of(setup_, remedy)) == undo;
      if (budget() > 0 ? !leads_there : undo) continue;
      const double then = penalty(setup);
      if (then >= least) continue;
      best = {remedy, undo};
      least = then;
    }
  }
  if (best) return advise(best->first, best->second);
  // The analytic model doesn't know about a report, or the backlog that it leaves.
  const Remedy more = event_ ? Remedy::replica : Remedy::shards;
  const bool is_unexpected = (!event_ || event_ == Event::report) && budget() == 0 &&
                             present_.gauges.p99_ms > goals().p99_ms;
  if (is_unexpected && changes(more, false)) {
    Advice scale_out = advise(more, false);
    scale_out.reason = texts::more_help;
    return scale_out;
  }
  if (!event_) return {texts::no_way_out};
  return {texts::no_remedy, "repair", texts::press_repair};
}

}  // namespace microsims
