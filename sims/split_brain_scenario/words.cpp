// The model's state as JSON, as metrics and as text for screen readers.

#include <algorithm>
#include <cmath>

#include "split_brain_scenario/model.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = split_brain_scenario_texts;

namespace {

using Role = LogCluster::Role;

constexpr const char* phases[] = {"healthy", "partitioned", "elected", "conflict", "resolved"};
constexpr const char* fate_ids[] = {"unsent", "under way", "confirmed", "refused", "unanswered"};
constexpr const char* balance_ids[max_nodes] = {"balance1", "balance2", "balance3", "balance4",
                                                "balance5"};

constexpr Tone good_if(bool good) {
  return good ? Tone::good : Tone::bad;
}

Metric metric_of(std::size_t write, Fate fate) {
  const bool open = fate == Fate::unsent || fate == Fate::under_way;
  return {.id = write == 0 ? "a" : "b",
          .label = texts::writes[write].label,
          .tone = open ? Tone::plain : good_if(fate == Fate::confirmed),
          .words = text_of(fate)};
}

std::string roles_in_words(const SplitBrainScenario& model) {
  std::string text;
  for (const Role role : {Role::leader, Role::replica, Role::down}) {
    const std::vector<NodeId> nodes = model.nodes_in(role);
    if (nodes.empty()) continue;
    text = joined(text, fill(texts::who_is_what[static_cast<int>(role)],
                             {{"nodes", names_of(nodes)}, {"count", nodes.size()}}));
  }
  const auto elected = model.cluster().elected();
  if (!elected || model.cluster().role(*elected) != Role::leader) return text;
  return joined(text, fill(texts::elected_in_words, {{"node", node_name(*elected)}}));
}

std::string write_in_words(const ClientWrite& write) {
  return fill(write.lost ? texts::lost_write_in_words : texts::write_in_words,
              {{"write", write.name},
               {"purpose", texts::transactions[write.client]},
               {"balance", money(write.balance)},
               {"node", node_name(write.at)},
               {"fate", text_of(write.fate)}});
}

std::string balance_in(Text sentence, const LogCluster& cluster, NodeId node) {
  return fill(sentence, {{"node", node_name(node)}, {"balance", money(cluster.value(node))}});
}

std::string conflict_in_words(const LogCluster& cluster) {
  std::string text = texts::conflict_in_words;
  for (const NodeId leader : cluster.contradiction())
    text = joined(text, balance_in(texts::says, cluster, leader));
  return joined(text, texts::which_wins_in_words);
}

std::string balances_in_words(const LogCluster& cluster) {
  std::string balances;
  for (const NodeId node : all_nodes(cluster))
    balances = listed(balances, balance_in(texts::balance_in_list, cluster, node));
  return fill(texts::balances, {{"balances", balances}});
}

}  // namespace

std::vector<Metric> metrics_of(const Outcome& outcome) {
  constexpr Unit leaders{texts::unit_leaders, 1, 0}, losses{texts::unit_writes_lost, 1, 0};
  const auto after =
      outcome.elected_after == not_yet ? std::nullopt : std::optional{outcome.elected_after};
  return {{"leaders",
           texts::most_leaders,
           double(outcome.leaders),
           leaders,
           {},
           good_if(outcome.leaders == 1)},
          {"electedAfter", texts::new_leader_after, after, seconds_unit},
          metric_of(0, outcome.a),
          metric_of(1, outcome.b),
          {"lost", texts::confirmed_lost, outcome.lost, losses, {}, good_if(!outcome.lost)}};
}

std::string listed(const std::string& before, const std::string& next) {
  return before.empty() ? next : fill(stage_texts::list, {{"before", before}, {"next", next}});
}

std::string cell_text(const Metric& metric) {
  if (!metric.words.empty()) {
    return fill(texts::cell_write_fate, {{"write", metric.label}, {"fate", metric.words}});
  }
  if (metric.id == "electedAfter") {
    return metric.value ? fill(texts::cell_new_after, {{"seconds", tenths_text(*metric.value)}})
                        : texts::cell_nobody_new;
  }
  return metric.value == 0.0 ? texts::cell_nothing_lost : value_text(metric);
}

std::string tenths_text(double seconds) {
  const auto tenths = static_cast<int>(std::lround(seconds * 10));
  return fill(texts::seconds_with_tenth, {{"seconds", tenths / 10}, {"tenth", tenths % 10}});
}

std::string SplitBrainScenario::description_of(const LogClusterEntry& entry, Length length) const {
  const std::string balance = money(entry.value);
  const bool full = length == Length::full, manual = resolution() == Resolution::manual;
  Text what = entry.write > 0 ? name_of(entry.write, entry.node)
              : manual        ? (full ? texts::manual_resolution : texts::manual_brief)
                              : (full ? texts::last_write_wins : texts::last_write_wins_brief);
  return fill(full ? texts::write_of : texts::write_brief, {{"write", what}, {"balance", balance}});
}

std::vector<Metric> SplitBrainScenario::metrics() const {
  std::vector<Metric> metrics = metrics_of(outcome());
  metrics.insert(metrics.begin(), {"timer", texts::without_heartbeat, timer(), seconds_unit});
  for (const NodeId node : all_nodes(cluster())) {
    metrics.push_back({.id = balance_ids[node],
                       .label = fill(texts::balance_of, {{"node", node_name(node)}}),
                       .words = money(cluster().value(node))});
  }
  return metrics;
}

void SplitBrainScenario::state(Json& json) const {
  const LogCluster& cluster = this->cluster();
  json.member("phase", phases[static_cast<int>(phase())]);
  json.member("timer", timer());
  json.values("leaders", cluster.leaders(), node_id);
  json.objects("nodes", all_nodes(cluster), [&](NodeId node) {
    json.member("id", node_id(node));
    json.member("role", id_of(texts::roles, cluster.role(node)));
    json.member("balance", cluster.value(node));
    json.member("term", cluster.epoch(node));
    json.member("besideNode1", sides().beside[node]);
    json.values("log", cluster.log(node),
                [&](const LogClusterEntry& entry) { return description_of(entry); });
  });
  json.key("conflict");
  if (in_conflict()) {
    json.object([&] {
      json.member("a", cluster.value(cluster.contradiction().front()));
      json.member("b", cluster.value(cluster.contradiction().back()));
    });
  } else {
    json.null();
  }
  const Resolution how = resolution();
  json.member("resolution",
              how == Resolution::none
                  ? std::nullopt
                  : std::optional{how == Resolution::manual ? "manual" : "last-write-wins"});
  json.member("split", cluster.split());
  json.objects("writes", writes(), [&](const ClientWrite& write) {
    json.member("id", write.id);
    json.member("node", node_id(write.at));
    json.member("balance", write.balance);
    json.member("fate", fate_ids[static_cast<int>(write.fate)]);
    json.member("lost", write.lost);
  });
  json.key("rules").array([&] {
    for (std::size_t rule = 0; rule < outcomes_.size(); ++rule) {
      if (!outcomes_[rule]) continue;
      json.object([&] {
        json.member("rule", texts::promotions[rule].id);
        // Scripts read these values, so they aren't translated.
        std::vector<Metric> metrics = metrics_of(*outcomes_[rule]);
        find_metric(metrics, "a").words = fate_ids[static_cast<int>(outcomes_[rule]->a)];
        find_metric(metrics, "b").words = fate_ids[static_cast<int>(outcomes_[rule]->b)];
        write_metrics(json, metrics);
      });
    }
  });
}

std::vector<NodeId> SplitBrainScenario::nodes_in(Role role) const {
  std::vector<NodeId> nodes = all_nodes(cluster());
  std::erase_if(nodes, [&](NodeId node) { return cluster().role(node) != role; });
  return nodes;
}

std::string SplitBrainScenario::network_in_words() const {
  if (cut_links() == 0) return texts::is_whole;
  if (!episode_.is_custom) {
    return fill(texts::network_split,
                {{"here", names_of(setup_.side(true))}, {"there", names_of(setup_.side(false))}});
  }
  std::string cuts;
  for (const auto& [a, b] : current_cuts())
    cuts = listed(cuts, fill(texts::link_in_list, {{"a", a + 1}, {"b", b + 1}}));
  return fill(texts::cuts_in_words, {{"links", cuts}});
}

SceneSummary SplitBrainScenario::summary() const {
  std::vector<std::string> items;
  if (in_conflict()) items.push_back(conflict_in_words(cluster()));
  if (over() && !is_retrying()) items.push_back(joined(verdict(), cost()));
  items.push_back(balances_in_words(cluster()));
  const std::vector<ClientWrite> sent = writes();
  for (auto write = sent.rbegin(); write != sent.rend(); ++write)
    items.push_back(write_in_words(*write));
  if (cluster().split() && !decided())
    items.push_back(fill(texts::seconds_without, {{"seconds", seconds_text(timer())}}));
  items.push_back(roles_in_words(*this));
  items.push_back(network_in_words());
  return {.items = std::move(items)};
}

// The summary, oldest first.
std::string SplitBrainScenario::describe() const {
  std::string text;
  for (const std::string& item : summary().items) text = joined(item, text);
  return text;
}

std::string SplitBrainScenario::verdict() const {
  if (latest_retrier()) return finding_after_retries();
  const auto& [leaders, after, a, b, lost] = outcome();
  Text names[] = {texts::writes[0].label, texts::writes[1].label};
  std::string loss =
      lost ? fill(texts::was_lost, {{"write", names[write_of(0) && write_of(0)->lost ? 0 : 1]}})
           : "";
  if (resolution() != Resolution::none) {
    const bool manual = resolution() == Resolution::manual;
    const std::string left =
        fill(texts::balance_remains,
             {{"how", manual ? texts::manual_resolution : texts::last_write_wins},
              {"balance", money(cluster().value(0))}});
    const std::string_view rest = cluster().value(0) == balance_of_both ? texts::both_count
                                  : lost == 2                           ? texts::both_lost
                                                                        : std::string_view{loss};
    return phrase({left, rest.empty() ? "" : " ", rest});
  }
  if (lost) return loss;
  const bool first = a == Fate::confirmed;
  if (first == (b == Fate::confirmed)) {
    return first ? texts::no_conflict_both : texts::no_conflict_neither;
  }
  if ((first ? b : a) == Fate::unsent) return texts::no_data_lost;
  return fill(
      (first ? b : a) == Fate::refused ? texts::no_conflict_refused : texts::no_conflict_unanswered,
      {{"confirmed", names[first ? 0 : 1]}, {"other", names[first ? 1 : 0]}});
}

std::string SplitBrainScenario::describe_experiments() const {
  if (!setup_.splits()) return texts::all_together;
  std::string text = texts::table_note;
  for (std::size_t rule = 0; rule < comparison().size(); ++rule) {
    std::string outcome;
    for (const Metric& metric : metrics_of(comparison()[rule]))
      outcome = listed(outcome, cell_text(metric));
    append(text, {" ", fill(texts::policy_outcome,
                            {{"policy", texts::promotions[rule].label}, {"outcome", outcome}})});
  }
  return text;
}

}  // namespace microsims
