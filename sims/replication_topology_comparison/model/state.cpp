// The model as data: its metrics and its state.

#include "replication_topology_comparison/model/model.hpp"
#include "stage/model/words.hpp"

namespace microsims {

using distributed::replication::Database;
using distributed::replication::Figures;

namespace texts = replication_topology_comparison_texts;

namespace {

constexpr Unit ms_unit{milliseconds_unit.name, 1, 1};
constexpr Unit reads_unit{percent_unit.name, 100, 1};

}  // namespace

std::vector<Metric> scorecard_of(Topology topology) {
  std::vector<Metric> metrics;
  for (const auto& score : texts::scores) {
    metrics.push_back(
        {.id = score.id, .label = score.label, .words = score.ratings[static_cast<int>(topology)]});
  }
  return metrics;
}

std::vector<Metric> ReplicationTopologyComparison::measured(Topology topology) const {
  const Figures known = protocol_.of(topology).figures().value_or(Figures{});
  // A trial's client isn't the one that the expected values assume.
  const Figures analytic = trial_ ? Figures{} : protocol_.expected(topology);
  return {
      {"clientLatencyMs", texts::client_latency, known.latency_ms, ms_unit, analytic.latency_ms},
      {"everywhereMs", texts::everywhere, known.everywhere_ms, ms_unit, analytic.everywhere_ms},
      {"staleShare", texts::old_reads, known.stale_share, reads_unit, analytic.stale_share}};
}

std::vector<Metric> ReplicationTopologyComparison::metrics() const {
  std::vector<Metric> metrics = measured(topology_);
  double lost = 0;
  for (const Topology topology : all_topologies) lost += ledger(topology).acknowledged_losses();
  metrics.push_back({"lostWrites", texts::confirmed_lost, lost, {stage_texts::unit_writes, 1, 0}});
  return metrics;
}

void ReplicationTopologyComparison::state(Json& json) const {
  json.member("topology", id_of(topology_));
  if (trial_) json.member("test", texts::switch_of(*trial_).test);
  json.key("panels").object([&] {
    for (const Topology topology : all_topologies) {
      json.key(id_of(topology)).object([&] {
        const std::vector<Metric> metrics = measured(topology);
        const Database& database = protocol_.of(topology);
        json.objects("nodes", World::all, [&](NodeId node) {
          json.member("id", node_id(node));
          json.member("role", id_of(texts::roles, database.role(node)));
          json.member("up", is_up(node));
          json.member("acked", database.acked(node));
          json.member("version", database.version(node));
          json.member("value", protocol_.value(topology, node));
          if (trial_) json.member("reads", protocol_.reads_served(topology, node));
        });
        json.member("pulses", database.in_flight().size());
        json.member("writes", database.writes().size());
        json.key("scorecard").object([&] { write_metrics(json, scorecard_of(topology)); });
        json.key("measured").object([&] { write_metrics(json, metrics); });
        json.key("law").object([&] {
          for (const Metric& metric : metrics) json.member(metric.id, metric.expected);
        });
        if (!trial_) return;
        const TrialResult result = results()[static_cast<std::size_t>(topology)];
        json.member("result", texts::endings[result.ending]);
        json.member("contradictsRating", result.contradicts_rating);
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

}  // namespace microsims
