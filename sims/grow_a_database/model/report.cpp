// The model's output: metrics, the verdict and state().

#include <algorithm>
#include <bit>
#include <cmath>

#include "grow_a_database/model/model.hpp"
#include "grow_a_database/text_lists.hpp"

namespace microsims {

namespace texts = grow_a_database_texts;

namespace {

constexpr Unit per_hour{texts::unit_dollars, 1, 2};

Tone tone(bool is_on_target) {
  return is_on_target ? Tone::plain : Tone::bad;
}

}  // namespace

std::vector<Metric> GrowADatabase::metrics_of(const Solution& solution) const {
  const Gauges& gauges = solution.gauges;
  // Drops decimals that nobody would read.
  const double p99 = gauges.p99_ms < 10 ? gauges.p99_ms : std::round(gauges.p99_ms);
  return {{.id = "p99Ms",
           .label = texts::fact_p99,
           .value = gauges.answered_share > 0 && std::isfinite(gauges.p99_ms) ? std::optional{p99}
                                                                              : std::nullopt,
           .unit = milliseconds_unit,
           .tone = tone(gauges.p99_ms <= goals().p99_ms && solution.load <= 1)},
          {.id = "answeredShare",
           .label = texts::fact_answered,
           .value = gauges.answered_share,
           .unit = percent_unit,
           .tone = tone(gauges.answered_share >= goals().answered_share)},
          {.id = "staleShare",
           .label = texts::fact_stale,
           .value = gauges.stale_share,
           .unit = percent_unit,
           .tone = tone(gauges.stale_share <= goals().stale_share)},
          {.id = "atRisk",
           .label = texts::fact_at_risk,
           .value = std::round(gauges.at_risk),
           .tone = tone(gauges.at_risk_seconds <= goals().at_risk_seconds)},
          {.id = "costPerHour",
           .label = texts::fact_cost,
           .value = gauges.cost_per_hour,
           .unit = per_hour,
           .tone = tone(budget() == 0 || gauges.cost_per_hour <= budget())}};
}

const Named& GrowADatabase::most_urgent_miss() const {
  const std::vector<Metric> all = metrics();
  // In order of urgency. Latency means little while requests are failing.
  static constexpr Named heads[] = {{"answeredShare", texts::not_answered},
                                    {"p99Ms", texts::too_slow},
                                    {"staleShare", texts::too_old},
                                    {"atRisk", texts::too_risky},
                                    {"costPerHour", texts::too_dear}};
  return *std::find_if(std::begin(heads), std::end(heads) - 1, [&](const Named& each) {
    return find_metric(all, each.id).tone == Tone::bad;
  });
}

Text GrowADatabase::verdict() const {
  if (is_original_store()) return texts::one_server;
  if (meets_targets()) {
    if (event_) return texts::survived;
    return counts_as_challenge() ? texts::challenge_solved : texts::all_kept;
  }
  if (challenge_ != Challenge::none && is_new())
    return texts::challenge_words[static_cast<int>(challenge_)];
  return is_rising() ? texts::not_for_long : most_urgent_miss().label;
}

void GrowADatabase::state(Json& json) const {
  json.key("load").object([&] {
    json.member("requests", demand_.requests);
    json.member("writeShare", demand_.write_share);
    json.member("rows", demand_.rows);
  });
  std::vector<std::uint32_t> machines(database_.machines());
  for (std::uint32_t i = 0; i < machines.size(); ++i) machines[i] = i;
  json.objects("machines", machines, [&](std::uint32_t each) {
    json.member("id", phrase({"machine-", each + 1}));
    json.member("role", !database_.up(each)         ? "down"
                        : database_.is_leader(each) ? "leader"
                                                    : "replica");
    json.member("utilisation", database_.busy(each));
  });
  json.key("setup").object([&] {
    for (const Remedy each : all_remedies) {
      json.member(id_of(texts::remedies, each), amount_of(setup_, each));
    }
  });
  const std::vector<Metric> all = metrics();
  json.key("gauges").object([&] { write_metrics(json, all); });
  json.key("goals").object([&] {
    json.member("p99Ms", goals().p99_ms);
    json.member("answeredShare", goals().answered_share);
    json.member("staleShare", goals().stale_share);
    json.member("atRiskSeconds", goals().at_risk_seconds);
    json.member("costPerHour", budget() > 0 ? std::optional{budget()} : std::nullopt);
  });
  json.key("broken").array([&] {
    for (const Metric& metric : all) {
      if (metric.tone == Tone::bad) json.value(metric.id);
    }
  });
  json.member("remedy", id_of(texts::remedies, remedy_));
  json.member("solvedChallenges", std::popcount(solved_));
  json.member("event", event_ ? id_of(texts::events, *event_) : "");
  json.member("kept", meets_targets() && !measuring());
}

}  // namespace microsims
