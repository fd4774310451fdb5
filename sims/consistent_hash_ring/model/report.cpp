// The ring's metrics, and the state that scripts can read.

#include "consistent_hash_ring/model/model.hpp"

namespace microsims::ring_sim {

std::vector<Metric> ConsistentHashRing::metrics() const {
  const auto keys = static_cast<double>(outcome_.keys.size());
  std::optional<double> least;
  std::optional<double> by_hash_mod;
  if (outcome_.change.is_membership()) {
    least = compared_.least() * keys;
    by_hash_mod = compared_.hash_mod_law() * keys;
  }
  const auto count = [](const char* id, Text label, double value,
                        std::optional<double> analytic = {}) {
    return Metric{id, label, value, {texts::unit_keys, 1, 0}, analytic};
  };
  return {count("migrated", texts::fact_migrated, outcome_.change.moved, least),
          count("totalKeys", texts::fact_all, keys),
          count("migratedInAll", texts::fact_in_all, outcome_.total_migrated),
          count("byHashMod", texts::fact_hash_mod, outcome_.change.by_hash_mod, by_hash_mod)};
}

void ConsistentHashRing::state(Json& json) const {
  const auto id_of_node = [](NodeId node) { return phrase({"node-", node}); };
  // Unlike the piles, the state has the new owners at once.
  int counts[max_nodes + 1] = {};
  for (const Key& key : outcome_.keys) ++counts[key.owner];
  json.objects("nodes", distributed::arc_balance(ring_).shares, [&](const distributed::Share& arc) {
    json.member("id", id_of_node(arc.node));
    json.member("label", names_.node(arc.node));
    json.member("name", nodes().at(arc.node).name);
    json.member("fixed", is_fixed(arc.node));
    json.member("keys", counts[arc.node]);
    json.member("share", arc.share);
    json.values("tokens", ring_.points_of(arc.node), Ring::degrees);
  });
  std::size_t i = 0;
  json.objects("keys", outcome_.keys, [&](const Key& key) {
    json.member("id", phrase({"key-", i + 1}));
    json.member("label", names_.key(i++));
    json.member("angle", Ring::degrees(key.point));
    json.member("owner", id_of_node(key.owner));
    json.member("moving", outcome_.is_moving(key));
    if (settings_.replicas() > 1) json.values("copies", replicas_of(key), id_of_node);
  });
  json.member("vnodes", settings_.vnodes);
  write_metrics(json, metrics());
  json.member("replicas", settings_.replicas());
  json.member("capacity", capacity());
  json.member("followed", settings_.followed_key > 0
                              ? std::optional{phrase({"key-", settings_.followed_key})}
                              : std::nullopt);
  json.key("variation").object([&] {
    json.member("measured", variation());
    json.member("expected", expected_variation());
  });
}

}  // namespace microsims::ring_sim
