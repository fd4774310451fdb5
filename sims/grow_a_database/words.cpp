// The model's output: metrics, state and descriptions.

#include <algorithm>
#include <bit>
#include <cmath>

#include "grow_a_database/model.hpp"
#include "grow_a_database/text_lists.hpp"
#include "growth/claims.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = grow_a_database_texts;

namespace {

constexpr Unit per_hour{texts::unit_dollars, 1, 2};

std::string amount(double count) {
  return count >= 1e6 ? fill(texts::million, {{"count", number_text(count / 1e6, 1)}})
                      : number_text(count, 0);
}

Tone tone(bool is_on_target) {
  return is_on_target ? Tone::plain : Tone::bad;
}

// A sentence can't start with the lowercase "p99".
std::string spoken(std::vector<Metric> metrics) {
  find_metric(metrics, "p99Ms").label = texts::spoken_p99.view();
  return metrics_as_sentences(metrics);
}

}  // namespace

std::string duration_text(double seconds) {
  return seconds >= 3600 ? fill(texts::hours, {{"count", number_text(seconds / 3600, 0)}})
         : seconds >= 1  ? seconds_text(seconds, 0)
                         : ms_text(1000 * seconds);
}

std::string hourly_cost_text(double dollars) {
  // number_text() drops trailing zeros, so format an extra digit and then remove it.
  std::string digits = number_text(std::round(100 * dollars) / 100 + 0.001, 3);
  digits.pop_back();
  return fill(texts::dollars, {{"amount", digits}});
}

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

std::vector<Metric> GrowADatabase::formatted_metrics_of(const Solution& solution) const {
  std::vector<Metric> metrics = metrics_of(solution);
  find_metric(metrics, "p99Ms").unit.decimals = 1;
  find_metric(metrics, "answeredShare").unit.decimals = 1;
  find_metric(metrics, "staleShare").unit.decimals = 1;
  find_metric(metrics, "atRisk").words =
      solution.gauges.at_risk_seconds == 0
          ? std::string{texts::nothing.view()}
          : fill(texts::last, {{"time", duration_text(solution.gauges.at_risk_seconds)}});
  find_metric(metrics, "costPerHour").words = hourly_cost_text(solution.gauges.cost_per_hour);
  return metrics;
}

std::vector<Metric> GrowADatabase::live_metrics() const {
  if (!measuring()) return formatted_metrics_of(present_);
  std::vector<Metric> metrics = formatted_metrics_of({setup_, database_.gauges(), load_.busy()});
  if (passed_ > settled + 200ms) return metrics;
  for (const char* id : {"p99Ms", "answeredShare", "staleShare"}) {
    Metric& metric = find_metric(metrics, id);
    metric.value.reset();
    metric.words = texts::being_measured;
    metric.tone = Tone::plain;
  }
  return metrics;
}

std::string GrowADatabase::target_text(std::string_view metric) const {
  const auto at_most = [](const std::string& limit) {
    return fill(texts::at_most, {{"value", limit}});
  };
  if (metric == "answeredShare") {
    return fill(texts::at_least, {{"value", percent_text(goals().answered_share)}});
  }
  if (metric == "p99Ms") return at_most(ms_text(goals().p99_ms));
  if (metric == "staleShare") return at_most(percent_text(goals().stale_share, 0));
  if (metric == "atRisk") return at_most(duration_text(goals().at_risk_seconds));
  if (metric != "costPerHour" || budget() == 0) return {};
  return at_most(hourly_cost_text(budget()));
}

std::vector<Metric> GrowADatabase::comparison(const std::optional<Solution>& solution) const {
  if (!solution) return {};
  const Setup& setup = solution->setup;
  std::vector<Metric> metrics = formatted_metrics_of(*solution);
  const auto outcome = [](bool survives) { return survives ? texts::survives : texts::breaks; };
  const auto add = [&](const char* id, Text label, std::string words) {
    metrics.push_back({.id = id, .label = label, .words = std::move(words)});
  };
  add("machines", texts::row_machines, phrase({setup.machines(), " × ", setup.cores}));
  add("capacity", texts::row_capacity, number_text(100 * std::floor(solution->capacity / 100), 0));
  add("machineDies", texts::event_machine, outcome(solution->survives_machine));
  add("regionCut", texts::event_region, outcome(solution->survives_region));
  return metrics;
}

std::string GrowADatabase::cpu_demand_text() const {
  const CpuDemand cpu = cpu_demand();
  const bool has_hot_shard = setup_.shards > 1 && demand_.hot_share > 0;
  const Text usual =
      setup_.machines() > 1 && !has_hot_shard ? texts::cpu_demand_each_short : texts::cpu_demand;
  return fill(cpu.ignores_incident ? texts::cpu_demand_before : usual,
              {{"share", percent_text(cpu.load.busy(), 0)}});
}

Text GrowADatabase::cause_of(Work work) const {
  if (work == Work::search && !setup_.index) return texts::cause_scans;
  if (work == Work::connections && !is_in_use(setup_, Remedy::pool)) return texts::cause_crowd;
  if (event_) return {};
  if (work == Work::write && setup_.shards > 1) return texts::cause_split;
  if (work == Work::write && setup_.replicas > 0) return texts::cause_replayed;
  // A majority of two servers is both of them.
  const bool shares_reads = setup_.replicas > (setup_.majority ? 1U : 0U);
  return work == Work::lookup && shares_reads ? texts::cause_shared : Text{};
}

Text GrowADatabase::crash_finding() const {
  using distributed::growth::Failure;
  if (survives(Failure::machine))
    return survives(Failure::region) ? texts::survives_both : texts::survives_machine;
  if (setup_.replicas == 0) return texts::crash_without_replica;
  if (setup_.majority && setup_.replicas == 1) return texts::crash_loses_majority;
  const auto after = distributed::growth::gauges_after(setup_, demand_, Failure::machine, costs_);
  return after.p99_ms > goals().p99_ms ? texts::crash_overloads : texts::survives_neither;
}

std::string GrowADatabase::map_finding(const DesignMap& map) const {
  if (map.write_shares[map.own_row] > 0 && goals().at_risk_seconds < 3600 * costs_.backup_hours)
    return texts::map_finding_at_risk;
  int columns = 0;
  while (columns < DesignMap::columns && map.kinds[map.own_row][columns] == DesignMap::one)
    ++columns;
  return fill(columns > 0 ? texts::map_finding : texts::map_finding_never,
              {{"share", percent_text(map.write_shares[map.own_row], 0)},
               {"requests", number_text(map.requests[std::max(columns - 1, 0)], 0)}});
}

// The incident, and the writes that it lost.
std::string GrowADatabase::event_words() const {
  if (has_lost_quorum()) return texts::quorum_lost;
  if (needs_backup_ && has_survivor()) return texts::restored;
  if (lost_seconds_ < 1) return texts::happened[static_cast<int>(*event_)];
  return fill(event_ == Event::machine ? texts::machine_took_writes : texts::region_took_writes,
              {{"time", duration_text(lost_seconds_)}});
}

std::string GrowADatabase::price_words() const {
  const double cost = present_.gauges.cost_per_hour;
  const double least = cheapest_ ? cheapest_->gauges.cost_per_hour : cost;
  if (cost <= least + 0.005) return texts::no_cheaper;
  Text words = present_.survives_machine && !cheapest_->survives_machine
                   ? texts::cheaper_but_machine
               : present_.survives_region && !cheapest_->survives_region ? texts::cheaper_but_region
                                                                         : texts::cheaper;
  return fill(words, {{"cost", hourly_cost_text(cost)}, {"least", hourly_cost_text(least)}});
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

News GrowADatabase::news() const {
  const bool in_challenge = challenge_ != Challenge::none;
  const bool is_new = in_challenge && steps_.size() == 1;
  Text story = texts::challenge_words[static_cast<int>(challenge_)];
  if (measuring()) {
    if (is_new) return {Tone::plain, story, texts::measuring};
    if (event_) return {Tone::plain, event_words(), texts::measuring};
    return {Tone::plain, texts::measuring, was_repaired_ ? texts::was_repaired : ""};
  }
  if (!has_demand_doubled_ && !in_challenge && setup_ == Setup{} && !event_) {
    return {Tone::plain, texts::one_server, texts::promises};
  }
  if (meets_targets()) {
    if (event_) return {Tone::good, texts::survived, event_words()};
    const bool can_grow = controls_.find("grow")->is_enabled();
    const std::string traffic = fill(
        texts::serving, {{"requests", amount(demand_.requests)}, {"rows", amount(demand_.rows)}});
    if (!in_challenge) return {Tone::good, texts::all_kept, can_grow ? traffic : price_words()};
    return {Tone::good, counts_as_challenge() ? texts::challenge_solved : texts::all_kept,
            price_words()};
  }
  const Named& head = most_urgent_miss();
  const std::string_view worst = head.id;
  // Name the largest kind of work, and any that come close.
  const double most = *std::max_element(load_.shares.begin(), load_.shares.end());
  std::vector<std::string> works;
  for (std::size_t i = 0; i < load_.shares.size(); ++i) {
    if (load_.shares[i] > 0.7 * most) works.emplace_back(texts::work_names[i]);
  }
  const bool waits_for_region = worst == "p99Ms" && is_in_use(setup_, Remedy::quorum) &&
                                setup_.second_region && load_.busy() < 1 &&
                                present_.gauges.p99_ms >= costs_.far_ms;
  const Text cpu_words =
      worst == "p99Ms" && load_.busy() < 1 ? texts::slow_below_capacity : texts::busy_with;
  const std::string why =
      event_                  ? event_words()
      : waits_for_region      ? texts::far_quorum
      : worst == "staleShare" ? texts::far_copies
      : worst == "atRisk"
          ? texts::no_copy
          : fill(cpu_words, {{"share", percent_text(load_.busy(), 0)}, {"work", list_of(works)}});
  if (is_new) return {worst == "costPerHour" ? Tone::plain : Tone::bad, story, why};
  return {Tone::bad, is_rising() ? texts::not_for_long : head.label, why};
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

std::vector<std::string> GrowADatabase::claims() const {
  using namespace distributed::growth;
  Setup indexed = setup_;
  indexed.index = true;
  const auto in_ms = [](double microseconds) {
    return value_text(
        {.id = "", .label = {}, .value = microseconds / 1000, .unit = milliseconds_unit});
  };
  return {
      fill(texts::claim_replicas,
           {{"share", percent_text(most_writes(5, 3, indexed, demand_, costs_), 0)}}),
      fill(texts::claim_writes, {{"longest", in_ms(longest_write(10000, setup_.cores, costs_))},
                                 {"takes", in_ms(sum(costs_of(setup_, demand_, costs_).write))}}),
      fill(texts::claim_pool, {{"times", number_text(longest_wait(setup_.cores, 1), 1)}}),
      fill(texts::claim_size, {{"cores", number_text(size_worth_doubling(1.5, costs_.cores), 0)}})};
}

std::string GrowADatabase::remedies_of(const Setup& setup) const {
  std::vector<std::string> applied;
  for (const Remedy remedy : all_remedies) {
    if (is_in_use(setup, remedy)) applied.emplace_back(remedy_name(remedy));
  }
  return applied.empty() ? texts::nothing : list_of(applied);
}

std::string GrowADatabase::describe() const {
  const News now = news();
  const std::vector<Metric> gauges = formatted_metrics_of(present_);
  return phrase(
      {as_sentence(now.head), " ", now.words.empty() ? "" : as_sentence(now.words) + " ",
       fill(texts::machines_said, {{"machines", database_.machines()}, {"cores", setup_.cores}}),
       " ", cpu_demand_text(), ". ", fill(texts::applied_said, {{"remedies", remedies_of(setup_)}}),
       " ", spoken(gauges)});
}

std::string GrowADatabase::describe_experiments() const {
  const LoadHistory history = this->load_history();
  std::string text =
      fill(texts::courses_said, {{"real", percent_text(history.actual.back() / 100, 0)},
                                 {"other", percent_text(history.without.back() / 100, 0)}}) +
      " ";
  const auto say = [&](Text name, const std::optional<Solution>& solution) {
    if (solution) text += phrase({as_sentence(name), " ", spoken(comparison(solution)), " "});
  };
  say(texts::solution_names[0], comparable());
  say(texts::solution_names[1], saved_);
  say(texts::solution_names[2], cheapest_);
  for (const std::string& claim : claims()) text += claim + " ";
  return phrase({text, texts::assumed_price, " ", texts::assumed_work, " ", texts::assumed_cache,
                 " ", texts::assumed_backup});
}

}  // namespace microsims
