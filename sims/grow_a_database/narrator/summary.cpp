#include "grow_a_database/narrator/summary.hpp"

#include <algorithm>

#include "grow_a_database/narrator/labels.hpp"
#include "grow_a_database/text_lists.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::growth_sim {

namespace texts = grow_a_database_texts;

namespace {

std::string amount(double count) {
  return count >= 1e6 ? fill(texts::million, {{"count", number_text(count / 1e6, 1)}})
                      : number_text(count, 0);
}

// A sentence can't start with the lowercase "p99".
std::string spoken(std::vector<Metric> metrics) {
  find_metric(metrics, "p99Ms").label = texts::spoken_p99.view();
  return metrics_as_sentences(metrics);
}

// How the cost compares with the cheapest design's.
std::string price_words(const GrowADatabase& model) {
  const GrowADatabase::Solution& present = model.present();
  const GrowADatabase::Solution cheapest = model.cheapest().value_or(present);
  const double cost = present.gauges.cost_per_hour, least = cheapest.gauges.cost_per_hour;
  if (cost <= least + 0.005) return texts::no_cheaper;
  Text words = texts::cheaper;
  if (present.survives_machine && !cheapest.survives_machine) {
    words = texts::cheaper_but_machine;
  } else if (present.survives_region && !cheapest.survives_region) {
    words = texts::cheaper_but_region;
  }
  return fill(words, {{"cost", hourly_cost_text(cost)}, {"least", hourly_cost_text(least)}});
}

// The largest kind of work, and any that come close.
std::string heaviest_work(const distributed::growth::MachineLoad& load) {
  const double most = *std::max_element(load.shares.begin(), load.shares.end());
  std::vector<std::string> works;
  for (std::size_t i = 0; i < load.shares.size(); ++i) {
    if (load.shares[i] > 0.7 * most) works.emplace_back(texts::work_names[i]);
  }
  return list_of(works);
}

std::string cause_of_miss(const GrowADatabase& model) {
  if (model.event()) return event_words(model);
  const std::string_view worst = model.most_urgent_miss().id;
  if (worst == "staleShare") return texts::far_copies;
  if (worst == "atRisk") return texts::no_copy;
  const double busy = model.load().busy();
  const bool is_slow_below_capacity = worst == "p99Ms" && busy < 1;
  const bool has_far_quorum =
      is_in_use(model.setup(), Remedy::quorum) && model.setup().second_region;
  if (is_slow_below_capacity && has_far_quorum &&
      model.present().gauges.p99_ms >= model.costs().far_ms)
    return texts::far_quorum;
  return fill(is_slow_below_capacity ? texts::slow_below_capacity : texts::busy_with,
              {{"share", percent_text(busy, 0)}, {"work", heaviest_work(model.load())}});
}

}  // namespace

std::string event_words(const GrowADatabase& model) {
  if (model.has_lost_quorum()) return texts::quorum_lost;
  if (model.is_restored()) return texts::restored;
  const bool is_crash = model.event() == GrowADatabase::Event::machine;
  const std::string time = duration_text(model.lost_seconds());
  if (model.has_failed_over()) {
    if (model.lost_seconds() == 0)
      return is_crash ? texts::replica_took_over : texts::region_took_over;
    return fill(is_crash ? texts::replica_lacks_writes : texts::region_lacks_writes,
                {{"time", time}});
  }
  if (model.lost_seconds() < 1) return texts::happened[static_cast<int>(*model.event())];
  return fill(is_crash ? texts::machine_took_writes : texts::region_took_writes, {{"time", time}});
}

News headline(const GrowADatabase& model) {
  const bool in_challenge = model.challenge() != GrowADatabase::Challenge::none;
  const bool is_new_challenge = in_challenge && model.is_new();
  if (model.measuring()) {
    if (is_new_challenge)
      return {Tone::plain, texts::challenge_words[static_cast<int>(model.challenge())],
              texts::measuring};
    if (model.event()) return {Tone::plain, event_words(model), texts::measuring};
    return {Tone::plain, texts::measuring, model.was_repaired() ? texts::was_repaired : ""};
  }
  const Text head = model.verdict();
  if (model.is_original_store()) return {Tone::plain, head, texts::promises};
  if (!model.meets_targets()) {
    const bool is_only_costly = std::string_view{model.most_urgent_miss().id} == "costPerHour";
    return {is_new_challenge && is_only_costly ? Tone::plain : Tone::bad, head,
            cause_of_miss(model)};
  }
  if (model.event()) return {Tone::good, head, event_words(model)};
  if (in_challenge || !model.can_grow()) return {Tone::good, head, price_words(model)};
  return {Tone::good, head,
          fill(texts::serving, {{"requests", amount(model.demand().requests)},
                                {"rows", amount(model.demand().rows)}})};
}

std::string describe(const GrowADatabase& model) {
  const News now = headline(model);
  const std::vector<Metric> gauges = formatted_metrics_of(model, model.present());
  return phrase({as_sentence(now.head), " ", now.words.empty() ? "" : as_sentence(now.words) + " ",
                 fill(texts::machines_said,
                      {{"machines", model.database().machines()}, {"cores", model.setup().cores}}),
                 " ", cpu_demand_text(model), ". ",
                 fill(texts::applied_said, {{"remedies", remedies_of(model.setup())}}), " ",
                 spoken(gauges)});
}

std::string describe_experiments(const GrowADatabase& model) {
  std::string text;
  const auto say = [&](Text name, const std::optional<GrowADatabase::Solution>& solution) {
    if (solution)
      text += phrase({as_sentence(name), " ", spoken(comparison(model, solution)), " "});
  };
  say(texts::solution_names[0], model.comparable());
  say(texts::solution_names[1], model.kept());
  say(texts::solution_names[2], model.cheapest());
  return phrase({text, texts::assumed_price, " ", texts::assumed_work, " ", texts::assumed_cache,
                 " ", texts::assumed_backup});
}

}  // namespace microsims::growth_sim
