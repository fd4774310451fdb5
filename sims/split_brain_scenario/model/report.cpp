// What the model reports to tables and scripts: its metrics and its state.

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {

namespace {

constexpr const char* phases[] = {"healthy", "partitioned", "elected", "conflict", "resolved"};
constexpr const char* fate_ids[] = {"unsent", "under way", "confirmed", "refused", "unanswered"};
constexpr const char* balance_ids[max_nodes] = {"balance1", "balance2", "balance3", "balance4",
                                                "balance5"};

std::optional<const char*> resolution_id(Resolution resolution) {
  if (resolution == Resolution::none) return std::nullopt;
  return resolution == Resolution::manual ? "manual" : "last-write-wins";
}

void write_conflict(Json& json, const Outcome& outcome) {
  json.key("conflict");
  if (!outcome.in_conflict()) return json.null();
  json.object([&] {
    json.member("a", outcome.node_of(0).balance);
    json.member("b", outcome.node_of(1).balance);
  });
}

void write_result(Json& json, const char* policy, const PolicyResult& result) {
  // Scripts read these values, so they aren't translated.
  std::vector<Metric> metrics = metrics_of(result);
  find_metric(metrics, "a").words = fate_ids[static_cast<int>(result.a)];
  find_metric(metrics, "b").words = fate_ids[static_cast<int>(result.b)];
  json.object([&] {
    json.member("rule", policy);
    write_metrics(json, metrics);
  });
}

}  // namespace

std::vector<Metric> SplitBrainScenario::metrics() const {
  const Outcome& outcome = this->outcome();
  std::vector<Metric> metrics = metrics_of(outcome.result);
  metrics.insert(metrics.begin(), {"timer", texts::without_heartbeat, outcome.timer, seconds_unit});
  for (const NodeId node : outcome.all_nodes()) {
    metrics.push_back({.id = balance_ids[node],
                       .label = fill(texts::balance_of, {{"node", node_name(node)}}),
                       .words = money(outcome.nodes[node].balance)});
  }
  return metrics;
}

void SplitBrainScenario::state(Json& json) const {
  const Outcome& outcome = this->outcome();
  const Resolution resolution = outcome.journal.resolution;
  json.member("phase", phases[static_cast<int>(outcome.phase)]);
  json.member("timer", outcome.timer);
  json.values("leaders", outcome.leaders, node_id);
  json.objects("nodes", outcome.all_nodes(), [&](NodeId id) {
    const NodeState& node = outcome.nodes[id];
    json.member("id", node_id(id));
    json.member("role", id_of(texts::roles, node.role));
    json.member("balance", node.balance);
    json.member("term", node.term);
    json.member("besideNode1", outcome.is_split ? outcome.are_linked(0, id) : settings_.beside[id]);
    json.values("log", node.log, full_entry);
  });
  write_conflict(json, outcome);
  json.member("resolution", resolution_id(resolution));
  json.member("split", outcome.is_split);
  json.objects("writes", outcome.writes, [&](const ClientWrite& write) {
    json.member("id", texts::writes[write.client].id);
    json.member("node", node_id(write.at));
    json.member("balance", write.balance);
    json.member("fate", fate_ids[static_cast<int>(write.fate)]);
    json.member("lost", write.lost);
  });
  json.key("rules").array([&] {
    if (!settings_.sides().splits()) return;
    for (std::size_t policy = 0; policy < policy_count; ++policy)
      write_result(json, texts::promotions[policy].id, comparison()[policy]);
  });
}

}  // namespace microsims::split_brain
