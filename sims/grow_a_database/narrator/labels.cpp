#include "grow_a_database/narrator/labels.hpp"

#include <algorithm>
#include <cmath>

#include "grow_a_database/text_lists.hpp"
#include "stage/model/words.hpp"

namespace microsims::growth_sim {

namespace texts = grow_a_database_texts;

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

std::vector<Metric> formatted_metrics_of(const GrowADatabase& model,
                                         const GrowADatabase::Solution& solution) {
  std::vector<Metric> metrics = model.metrics_of(solution);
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

std::vector<Metric> live_metrics(const GrowADatabase& model, bool is_brief) {
  GrowADatabase::Solution shown = model.present();
  if (model.measuring()) shown = {model.setup(), model.database().gauges(), model.load().busy()};
  std::vector<Metric> metrics = formatted_metrics_of(model, shown);
  Metric& risk = find_metric(metrics, "atRisk");
  double seconds = shown.gauges.at_risk_seconds;
  // The risk may have been within its target, but the loss mustn't get a check mark.
  if (model.major_loss_seconds() > 0) {
    seconds = model.major_loss_seconds();
    risk.label = texts::fact_lost.view();
    risk.words = fill(texts::last, {{"time", duration_text(seconds)}});
    risk.tone = Tone::bad;
  }
  if (is_brief && seconds > 0) risk.words = duration_text(seconds);
  if (!model.measuring() || model.has_readings()) return metrics;
  for (const char* id : {"p99Ms", "answeredShare", "staleShare"}) {
    Metric& metric = find_metric(metrics, id);
    metric.value.reset();
    metric.words = texts::being_measured;
    metric.tone = Tone::plain;
  }
  return metrics;
}

Text short_label(const GrowADatabase& model, std::string_view metric) {
  if (metric == "p99Ms") return texts::short_p99;
  if (metric == "answeredShare") return texts::short_answered;
  if (metric == "staleShare") return texts::short_stale;
  if (metric == "costPerHour") return texts::short_cost;
  return model.major_loss_seconds() > 0 ? texts::short_lost : texts::short_at_risk;
}

std::string target_text(const GrowADatabase& model, std::string_view metric) {
  const auto at_most = [](const std::string& limit) {
    return fill(texts::at_most, {{"value", limit}});
  };
  if (metric == "answeredShare") {
    return fill(texts::at_least, {{"value", percent_text(model.goals().answered_share)}});
  }
  if (metric == "p99Ms") return at_most(ms_text(model.goals().p99_ms));
  if (metric == "staleShare") return at_most(percent_text(model.goals().stale_share, 0));
  if (metric == "atRisk" && model.major_loss_seconds() == 0)
    return at_most(duration_text(model.goals().at_risk_seconds));
  if (metric != "costPerHour" || model.budget() == 0) return {};
  return at_most(hourly_cost_text(model.budget()));
}

std::vector<Metric> comparison(const GrowADatabase& model,
                               const std::optional<GrowADatabase::Solution>& solution) {
  if (!solution) return {};
  const auto& setup = solution->setup;
  std::vector<Metric> metrics = formatted_metrics_of(model, *solution);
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

std::string cpu_demand_text(const GrowADatabase& model) {
  const auto cpu = model.cpu_demand();
  const bool has_hot_shard = model.setup().shards > 1 && model.demand().hot_share > 0;
  const Text usual = model.setup().machines() > 1 && !has_hot_shard ? texts::cpu_demand_each_short
                                                                    : texts::cpu_demand;
  return fill(cpu.ignores_incident ? texts::cpu_demand_before : usual,
              {{"share", percent_text(cpu.load.busy(), 0)}});
}

Text cause_of(const GrowADatabase& model, GrowADatabase::Work work) {
  if (work == GrowADatabase::Work::search && !model.setup().index) return texts::cause_scans;
  if (work == GrowADatabase::Work::connections && !is_in_use(model.setup(), Remedy::pool))
    return texts::cause_crowd;
  if (model.event()) return {};
  if (work == GrowADatabase::Work::write && model.setup().shards > 1) return texts::cause_split;
  if (work == GrowADatabase::Work::write && model.setup().replicas > 0)
    return texts::cause_replayed;
  // A majority of two servers is both of them.
  const bool shares_reads = model.setup().replicas > (model.setup().majority ? 1U : 0U);
  return work == GrowADatabase::Work::lookup && shares_reads ? texts::cause_shared : Text{};
}

Text crash_finding(const GrowADatabase& model) {
  using distributed::growth::Failure;
  if (model.survives(Failure::machine))
    return model.survives(Failure::region) ? texts::survives_both : texts::survives_machine;
  if (model.setup().replicas == 0) return texts::crash_without_replica;
  if (model.setup().majority && model.setup().replicas == 1) return texts::crash_loses_majority;
  const auto after = distributed::growth::gauges_after(model.setup(), model.demand(),
                                                       Failure::machine, model.costs());
  return after.p99_ms > model.goals().p99_ms ? texts::crash_overloads : texts::survives_neither;
}

std::string map_finding(const GrowADatabase& model, const DesignMap& map) {
  if (map.write_shares[map.own_row] > 0 &&
      model.goals().at_risk_seconds < 3600 * model.costs().backup_hours)
    return texts::map_finding_at_risk;
  int columns = 0;
  while (columns < DesignMap::columns && map.kinds[map.own_row][columns] == DesignMap::one)
    ++columns;
  return fill(columns > 0 ? texts::map_finding : texts::map_finding_never,
              {{"share", percent_text(map.write_shares[map.own_row], 0)},
               {"requests", number_text(map.requests[std::max(columns - 1, 0)], 0)}});
}

std::string remedies_of(const GrowADatabase::Setup& setup) {
  std::vector<std::string> applied;
  for (const Remedy remedy : all_remedies) {
    if (is_in_use(setup, remedy)) applied.emplace_back(remedy_name(remedy));
  }
  return applied.empty() ? texts::nothing : list_of(applied);
}

}  // namespace microsims::growth_sim
