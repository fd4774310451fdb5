// The status line of the Simulation view. It describes the symptom, and names a remedy only on request.

#include <algorithm>

#include "grow_a_database/model.hpp"
#include "grow_a_database/text_lists.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = grow_a_database_texts;

namespace {

std::string two_sentences(std::string_view first, std::string_view second) {
  return second.empty() ? as_sentence(first) : joined(as_sentence(first), as_sentence(second));
}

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

std::string GrowADatabase::while_measuring() const {
  if (challenge_ != Challenge::none && steps_.size() == 1) {
    return as_sentence(texts::challenge_words[static_cast<int>(challenge_)]);
  }
  if (has_tried_remedy_) return texts::watch_change;
  if (event_) return as_sentence(texts::happened[static_cast<int>(*event_)]);
  return was_repaired_ ? texts::watch_repaired
                       : fill(texts::watch, {{"requests", demand_.requests}});
}

bool GrowADatabase::remedy_left_scans() const {
  if (!has_tried_remedy_ || event_ || setup_.index || load_.busy() <= 1) return false;
  const bool is_tuning =
      remedy_ == Remedy::cache || remedy_ == Remedy::pool || remedy_ == Remedy::column;
  const double searches = load_.shares[static_cast<std::size_t>(Work::search)];
  return is_tuning && is_in_use(setup_, remedy_) &&
         searches >= *std::max_element(load_.shares.begin(), load_.shares.end());
}

StatusLine GrowADatabase::off_target_status() const {
  const std::string symptom = event_        ? event_words()
                              : is_rising() ? texts::not_for_long
                                            : most_urgent_miss().label;
  if (shown_advice_) {
    return {
        .news = two_sentences(two_sentences(symptom, shown_advice_->reason), shown_advice_->words),
        .control = shown_advice_->control};
  }
  const News now = news();
  const bool is_over_budget =
      budget() > 0 && std::string_view{most_urgent_miss().id} == "costPerHour";
  std::string detail = now.words;
  if (has_tried_remedy_ && event_ == Event::machine && setup_.replicas == 0) {
    detail = texts::crash_without_replica.view();
  } else if (is_over_budget && (!event_ || has_tried_remedy_)) {
    detail = fill(texts::budget_is, {{"cost", hourly_cost_text(present_.gauges.cost_per_hour)},
                                     {"budget", hourly_cost_text(budget())}});
  } else if (remedy_left_scans()) {
    detail = fill(texts::still_scans, {{"share", percent_text(load_.busy(), 0)}});
  }
  const std::string words = two_sentences(now.head, detail);
  const bool explains_incident = event_ && has_seen_event_ && has_random_events_;
  return {.news = explains_incident ? joined(words, texts::random_incidents) : words,
          .control = "show-hint"};
}

StatusLine GrowADatabase::on_target_status() const {
  if (budget() > 0)
    return {.news = two_sentences(news().head, news().words), .control = "next-challenge"};
  if (!controls_.find("grow")->is_enabled()) {
    return {.news = fill(texts::the_end, {{"times", demand_.requests / Demand{}.requests}}),
            .control = "next-challenge"};
  }
  if (event_) return {.news = two_sentences(event_words(), texts::all_served), .control = "grow"};
  if (has_tried_remedy_ && is_in_use(setup_, remedy_)) {
    return {.news = joined(texts::all_served, texts::remedy_words[static_cast<int>(remedy_)]),
            .control = "grow"};
  }
  if (steps_.size() == 1) return {.news = texts::shop_opens, .control = "grow"};
  return {.news = two_sentences(texts::all_served, cpu_demand_text()), .control = "grow"};
}

StatusLine GrowADatabase::status_line() const {
  const bool is_lone_quorum =
      has_tried_remedy_ && remedy_ == Remedy::quorum && setup_.majority && setup_.replicas == 0;
  if (measuring()) return {.news = is_lone_quorum ? texts::lone_quorum : while_measuring()};
  StatusLine result = meets_targets() ? on_target_status() : off_target_status();
  if (is_lone_quorum && !shown_advice_)
    result.news = two_sentences(news().head, texts::lone_quorum);
  return result;
}

}  // namespace microsims
