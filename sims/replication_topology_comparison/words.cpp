// The model as data and text: its metrics, its state, and its description for screen readers.

#include <algorithm>

#include "replication_topology_comparison/model.hpp"
#include "replication_topology_comparison/trial_words.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

using distributed::replication::ConflictPolicy;
using distributed::replication::Database;
using distributed::replication::DatabaseMessageKind;
using distributed::replication::Figures;
using distributed::simulation::never;

namespace texts = replication_topology_comparison_texts;

namespace {

constexpr Unit ms_unit{milliseconds_unit.name, 1, 1};
constexpr Unit reads_unit{percent_unit.name, 100, 1};

std::vector<Metric> scorecard_of(Topology topology) {
  std::vector<Metric> metrics;
  for (const auto& score : texts::scores) {
    metrics.push_back(
        {.id = score.id, .label = score.label, .words = score.ratings[static_cast<int>(topology)]});
  }
  return metrics;
}

Figures figures_in(const Trial& trial, Topology topology, Time now) {
  using distributed::simulation::to_milliseconds;
  const TrialRun& run = trial.of(topology);
  Figures figures;
  if (!trial.setup.is_timed() || !run.is_answered()) return figures;
  if (run.answered_at <= now) figures.latency_ms = to_milliseconds(run.answered_at);
  if (run.copied_at <= now) figures.everywhere_ms = to_milliseconds(run.copied_at);
  return figures;
}

// Who leads, and what has become of the last write.
std::string panel_summary(const ReplicationTopologyComparison& model, Topology topology) {
  std::vector<int> leaders;
  for (const NodeId node : World::all) {
    if (model.role(topology, node) == distributed::replication::Role::leader && model.is_up(node))
      leaders.push_back(static_cast<int>(node) + 1);
  }
  const TopologyOutcome result = model.outcome(topology);
  std::string text;
  const auto add = [&](Text sentence) {
    text = joined(text, fill(sentence, {{"topology", title_of(topology)},
                                        {"w", model.trial() ? TrialSetup::quorum : model.rules().w},
                                        {"numbers", list_of_numbers(leaders)},
                                        {"count", leaders.size()},
                                        {"headline", result.headline},
                                        {"detail", result.detail}}));
  };
  const Text leadership = leaders.empty() ? texts::nobody_leads : texts::who_leads;
  add(topology == Topology::leaderless ? texts::all_equal : leadership);
  if (result.kind != TopologyOutcome::none) add(texts::told_outcome);
  const auto figures = model.clusters().of(topology).figures();
  if (figures && !figures->latency_ms) add(texts::told_no_answer_yet);
  return text;
}

// The scorecard, after a first row with the results of a finished trial.
SummaryTable comparison_table(const ReplicationTopologyComparison& model) {
  SummaryTable table{texts::table_caption, {texts::table_criterion}};
  for (const Topology topology : all_topologies) table.headings.push_back(title_of(topology));
  if (const auto& trial = model.trial(); trial && !trial->setup.only && !model.moving()) {
    const TrialSetup& setup = trial->setup;
    const Named& position =
        texts::switch_of(setup.kind).positions[static_cast<int>(setup.position)];
    auto& row = table.rows.emplace_back();
    row.push_back(
        fill(texts::table_tested, {{"row", texts::scores[static_cast<int>(setup.kind)].label},
                                   {"position", position.label}}));
    for (const Topology topology : all_topologies)
      row.push_back(result_of(*trial, topology, never).as_sentences());
  }
  for (const texts::Score& score : texts::scores) {
    auto& row = table.rows.emplace_back();
    row.push_back(score.label);
    for (const Text rating : score.ratings) row.push_back(rating);
  }
  return table;
}

}  // namespace

std::vector<Metric> ReplicationTopologyComparison::measured(Topology topology) const {
  const Figures known = trial_ ? figures_in(*trial_, topology, protocol_.now())
                               : protocol_.of(topology).figures().value_or(Figures{});
  const Figures analytic = trial_ ? Figures{} : protocol_.expected(topology);
  return {
      {"clientLatencyMs", texts::client_latency, known.latency_ms, ms_unit, analytic.latency_ms},
      {"everywhereMs", texts::everywhere, known.everywhere_ms, ms_unit, analytic.everywhere_ms},
      {"staleShare", texts::old_reads, known.stale_share, reads_unit, analytic.stale_share}};
}

std::optional<double> ReplicationTopologyComparison::latency_ms(Topology topology) const {
  return protocol_.of(topology).figures().value_or(Figures{}).latency_ms;
}

std::vector<Metric> ReplicationTopologyComparison::metrics() const {
  std::vector<Metric> metrics = measured(topology_);
  const double lost = ledger(topology_).acknowledged_losses();
  metrics.push_back({"lostWrites", texts::confirmed_lost, lost, {stage_texts::unit_writes, 1, 0}});
  return metrics;
}

std::string ReplicationTopologyComparison::note(Topology topology) const {
  const auto& writes = protocol_.of(topology).writes();
  const bool is_moving = protocol_.moving(topology);
  const bool waits = !writes.empty() && writes.back().acknowledged_at == never;
  if (!protocol_.undecided(topology).empty()) return texts::conflict_open;
  if (const auto* conflict = protocol_.last_conflict(topology)) {
    if (rules_.policy == ConflictPolicy::crdt) return texts::conflict_merged;
    if (rules_.policy == ConflictPolicy::application) return texts::conflict_settled;
    return fill(texts::state_conflict_one_lost, {{"write", conflict->loser()}});
  }
  if (topology == Topology::leaderless) {
    const auto packets = protocol_.leaderless().in_flight();
    const bool may_succeed = std::any_of(packets.begin(), packets.end(), [](const auto& packet) {
      return packet.kind == DatabaseMessageKind::write || packet.kind == DatabaseMessageKind::ack;
    });
    if (waits && !may_succeed) return fill(texts::no_quorum, {{"w", rules_.w}});
    return is_moving && !waits ? texts::spreading : Text{};
  }
  const Text unanswered = waits && !is_moving ? texts::no_answer_to_last : Text{};
  if (topology == Topology::multi_leader) return unanswered;
  if (protocol_.is_failover_pending()) return texts::failover_comes;
  const auto& failover = protocol_.failover();
  if (!failover || !protocol_.up(failover->new_leader)) return unanswered;
  const NodeId leader = failover->new_leader + 1;
  const auto &lost = failover->lost_confirmed, &gone = failover->lost_unconfirmed;
  if (const auto& missing = lost.empty() ? gone : lost; !missing.empty()) {
    return fill(lost.empty() ? texts::state_now_leads_gone : texts::state_now_leads_lost,
                {{"node", leader},
                 {"count", missing.size()},
                 {"numbers", list_of_numbers({missing.begin(), missing.end()})}});
  }
  if (!unanswered.empty()) return unanswered;
  return fill(texts::now_leads_nothing_lost, {{"node", leader}});
}

std::string ReplicationTopologyComparison::explanation(Topology topology) const {
  if (topology == Topology::single_leader) {
    return texts::explain_modes[static_cast<std::size_t>(rules_.mode)];
  }
  if (topology == Topology::multi_leader) {
    return texts::explain_policies[static_cast<std::size_t>(rules_.policy)];
  }
  const std::size_t sum = rules_.w + rules_.r;
  return fill(sum > World::nodes ? texts::explain_overlap : texts::explain_no_overlap,
              {{"sum", sum}});
}

void ReplicationTopologyComparison::state(Json& json) const {
  json.member("topology", id_of(topology_));
  if (trial_) json.member("test", texts::switch_of(trial_->setup.kind).test);
  json.key("panels").object([&] {
    for (const Topology topology : all_topologies) {
      json.key(id_of(topology)).object([&] {
        const std::vector<Metric> metrics = measured(topology);
        const Database& database = protocol_.of(topology);
        json.objects("nodes", World::all, [&](NodeId node) {
          json.member("id", node_id(node));
          json.member("role", id_of(texts::roles, role(topology, node)));
          json.member("up", is_up(node));
          json.member("acked", database.acked(node));
          json.member("version", database.version(node));
          if (!trial_) return json.member("value", protocol_.value(topology, node));
          json.member("value", phrase({trial_->of(topology).balance(node, protocol_.now())}));
          json.member("reads", trial_->of(topology).reads_served(node, protocol_.now()));
        });
        json.member("pulses", database.in_flight().size());
        json.member("writes", database.writes().size());
        json.key("scorecard").object([&] { write_metrics(json, scorecard_of(topology)); });
        json.key("measured").object([&] { write_metrics(json, metrics); });
        json.key("law").object([&] {
          for (const Metric& metric : metrics) json.member(metric.id, metric.expected);
        });
        json.member("note", note(topology));
      });
    }
  });
  json.member("conflicts", protocol_.multi().conflicts().size());
  json.key("failover");
  const auto& failover = protocol_.failover();
  if (!failover) return json.null();
  json.object([&] {
    json.member("newLeader", node_id(failover->new_leader));
    json.member("lostConfirmed", failover->lost_confirmed.size());
    json.member("lostUnconfirmed", failover->lost_unconfirmed.size());
  });
}

SceneSummary ReplicationTopologyComparison::summary() const {
  SceneSummary summary{.table = comparison_table(*this)};
  if (trial_) {
    if (!moving()) summary.items.push_back(spoken_results_of(*trial_));
    if (!trial_->setup.only) summary.items.push_back(task_of(*trial_));
  }
  const std::string crashes = crashes_in_words(down_nodes());
  if (!crashes.empty()) summary.items.push_back(crashes);
  for (const Topology topology : all_topologies)
    summary.items.push_back(panel_summary(*this, topology));
  summary.items.push_back(fill(texts::panels, {{"topology", title_of(topology_)}}));
  return summary;
}

std::string ReplicationTopologyComparison::describe() const {
  std::string text;
  for (const std::string& item : summary().items) text = joined(text, item);
  for (const Topology topology : all_topologies)
    text = joined(text, labeled(title_of(topology), metrics_as_sentences(scorecard_of(topology))));
  return text;
}

std::string ReplicationTopologyComparison::describe_experiments() const {
  std::string text;
  for (const Topology topology : all_topologies) {
    text = joined(text, explanation(topology));
  }
  return text;
}

}  // namespace microsims
