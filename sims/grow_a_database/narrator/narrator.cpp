// Names each situation, and then words it for the status line. It describes the symptom, and names a remedy
// only on request.

#include "grow_a_database/narrator/narrator.hpp"

#include <algorithm>

#include "grow_a_database/narrator/labels.hpp"
#include "grow_a_database/narrator/summary.hpp"
#include "grow_a_database/text_lists.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::growth_sim {

namespace texts = grow_a_database_texts;

namespace {

enum class Situation {
  // An incident outranks everything else, and each of these begins with what it did.
  incident_begins,
  measuring_in_incident,
  hint_in_incident,
  incident_survived,
  crash_without_replica,
  over_budget_in_incident,
  incident_misses_target,

  // A measurement is running.
  measuring_repair,
  measuring_lone_quorum,
  challenge_begins,
  measuring_remedy,
  measuring_after_repair,
  measuring_traffic,

  // A target is missed.
  hint,
  over_budget,
  scans_remain,
  cores_fall_short,
  target_missed,

  lone_quorum,

  // Every target is met.
  challenge_met,
  largest_traffic_met,
  repaired,
  remedy_worked,
  opening,
  on_target,
};

// Whether the latest remedy trimmed other work while scans overload the server.
bool remedy_left_scans(const GrowADatabase& model) {
  if (!model.has_tried_remedy() || model.setup().index || model.load().busy() <= 1) return false;
  const bool is_tuning = model.remedy() == Remedy::cache || model.remedy() == Remedy::pool ||
                         model.remedy() == Remedy::column;
  const double searches =
      model.load().shares[static_cast<std::size_t>(GrowADatabase::Work::search)];
  return is_tuning && is_in_use(model.setup(), model.remedy()) &&
         searches >= *std::max_element(model.load().shares.begin(), model.load().shares.end());
}

bool is_overloaded_despite_cores(const GrowADatabase& model) {
  return model.has_tried_remedy() && model.remedy() == Remedy::machine &&
         is_in_use(model.setup(), Remedy::machine) && model.load().busy() > 1;
}

bool has_chosen_lone_quorum(const GrowADatabase& model) {
  return model.has_tried_remedy() && model.remedy() == Remedy::quorum && model.setup().majority &&
         model.setup().replicas == 0;
}

bool is_only_over_budget(const GrowADatabase& model) {
  return model.budget() > 0 && std::string_view{model.most_urgent_miss().id} == "costPerHour";
}

Situation situation_in_incident(const GrowADatabase& model) {
  const bool has_tried = model.has_tried_remedy();
  if (model.measuring())
    return has_tried ? Situation::measuring_in_incident : Situation::incident_begins;
  if (model.shown_advice()) return Situation::hint_in_incident;
  if (model.meets_targets()) return Situation::incident_survived;
  if (has_tried && model.event() == GrowADatabase::Event::machine && model.setup().replicas == 0)
    return Situation::crash_without_replica;
  return is_only_over_budget(model) ? Situation::over_budget_in_incident
                                    : Situation::incident_misses_target;
}

Situation situation_while_measuring(const GrowADatabase& model) {
  if (model.is_just_repaired()) return Situation::measuring_repair;
  if (has_chosen_lone_quorum(model)) return Situation::measuring_lone_quorum;
  if (model.challenge() != GrowADatabase::Challenge::none && model.is_new())
    return Situation::challenge_begins;
  if (model.has_tried_remedy()) return Situation::measuring_remedy;
  return model.was_repaired() ? Situation::measuring_after_repair : Situation::measuring_traffic;
}

Situation situation_off_target(const GrowADatabase& model) {
  if (is_only_over_budget(model)) return Situation::over_budget;
  if (is_overloaded_despite_cores(model)) return Situation::cores_fall_short;
  return remedy_left_scans(model) ? Situation::scans_remain : Situation::target_missed;
}

Situation situation_on_target(const GrowADatabase& model) {
  if (model.budget() > 0) return Situation::challenge_met;
  if (!model.can_grow()) return Situation::largest_traffic_met;
  if (model.is_just_repaired()) return Situation::repaired;
  if (model.has_tried_remedy() && is_in_use(model.setup(), model.remedy()))
    return Situation::remedy_worked;
  return model.is_new() ? Situation::opening : Situation::on_target;
}

Situation situation_in(const GrowADatabase& model) {
  if (model.event()) return situation_in_incident(model);
  if (model.measuring()) return situation_while_measuring(model);
  if (model.shown_advice()) return Situation::hint;
  if (has_chosen_lone_quorum(model)) return Situation::lone_quorum;
  return model.meets_targets() ? situation_on_target(model) : situation_off_target(model);
}

std::string two_sentences(std::string_view first, std::string_view second) {
  return second.empty() ? as_sentence(first) : joined(as_sentence(first), as_sentence(second));
}

std::string budget_words(const GrowADatabase& model) {
  return fill(texts::budget_is, {{"cost", hourly_cost_text(model.present().gauges.cost_per_hour)},
                                 {"budget", hourly_cost_text(model.budget())}});
}

std::string contention_words(const GrowADatabase& model) {
  const std::uint32_t cores = model.setup().cores;
  const std::uint32_t half = cores / 2;
  const double times = capacity(model.costs().cores, cores) / capacity(model.costs().cores, half);
  return fill(texts::cores_contend, {{"share", percent_text(model.load().busy(), 0)},
                                     {"cores", cores},
                                     {"times", number_text(times, 2)},
                                     {"half", half}});
}

std::string news_of(Situation situation, const GrowADatabase& model) {
  const double requests = model.demand().requests;
  const auto after_incident = [&model](std::string_view words) {
    return two_sentences(event_words(model), words);
  };
  switch (situation) {
    case Situation::incident_begins:
      return after_incident("");
    case Situation::measuring_in_incident:
      return after_incident(texts::watch_change);
    case Situation::hint_in_incident: {
      const GrowADatabase::Advice& advice = *model.shown_advice();
      // A failover takes so many words that a remedy's reason doesn't fit.
      const bool has_room = model.setup().replicas == 0 || advice.control == "repair";
      return after_incident(has_room ? joined(advice.reason, advice.words) : advice.words);
    }
    case Situation::incident_survived:
      return after_incident(texts::all_served);
    case Situation::crash_without_replica:
      return after_incident(texts::crash_without_replica);
    case Situation::over_budget_in_incident:
      return after_incident(budget_words(model));
    case Situation::incident_misses_target: {
      std::string news = after_incident(model.verdict());
      if (!model.has_random_incidents() || model.has_tried_remedy()) return news;
      return joined(news, texts::random_incidents);
    }

    case Situation::measuring_repair:
      return joined(texts::incident_over, fill(texts::watch, {{"requests", requests}}));
    case Situation::measuring_lone_quorum:
      return texts::lone_quorum;
    case Situation::challenge_begins:
      return as_sentence(texts::challenge_words[static_cast<int>(model.challenge())]);
    case Situation::measuring_remedy:
      return texts::watch_change;
    case Situation::measuring_after_repair:
      return texts::watch_repaired;
    case Situation::measuring_traffic:
      return fill(texts::watch, {{"requests", requests}});

    case Situation::hint: {
      const Text symptom = model.is_rising() ? texts::not_for_long : model.most_urgent_miss().label;
      return two_sentences(two_sentences(symptom, model.shown_advice()->reason),
                           model.shown_advice()->words);
    }
    case Situation::over_budget:
      return two_sentences(model.verdict(), budget_words(model));
    case Situation::scans_remain:
      return two_sentences(
          model.verdict(),
          fill(texts::still_scans, {{"share", percent_text(model.load().busy(), 0)}}));
    case Situation::cores_fall_short:
      return two_sentences(model.verdict(), contention_words(model));
    case Situation::target_missed:
    case Situation::challenge_met:
      return two_sentences(model.verdict(), headline(model).words);

    case Situation::lone_quorum:
      return two_sentences(model.verdict(), texts::lone_quorum);

    case Situation::largest_traffic_met:
      return fill(texts::the_end, {{"times", requests / GrowADatabase::Demand{}.requests}});
    case Situation::repaired:
      return joined(texts::incident_over, texts::all_served);
    case Situation::remedy_worked:
      return two_sentences(texts::all_kept, texts::remedy_words[static_cast<int>(model.remedy())]);
    case Situation::opening:
      return texts::shop_opens;
    case Situation::on_target:
      return two_sentences(texts::all_served, cpu_demand_text(model));
  }
  return {};
}

std::string next_control(const GrowADatabase& model) {
  if (model.measuring()) return {};
  if (model.shown_advice()) return model.shown_advice()->control;
  if (!model.meets_targets()) return "show-hint";
  return model.budget() == 0 && model.can_grow() ? "grow" : "next-challenge";
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class GrowthNarrator final : public NarratorOf<GrowADatabase, Situation> {
  Situation situation_of(const GrowADatabase& model) const override { return situation_in(model); }

  Narration narrate(Situation situation, const GrowADatabase& model) const override {
    return {.status = {.news = news_of(situation, model), .control = next_control(model)}};
  }

  SceneSummary summary_of(const GrowADatabase&) const override { return {}; }
  std::string description_of(const GrowADatabase& model) const override {
    return growth_sim::describe(model);
  }
  std::string experiment_results_of(const GrowADatabase& model) const override {
    return growth_sim::describe_experiments(model);
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr GrowthNarrator instance{};
  return instance;
}

}  // namespace microsims::growth_sim
