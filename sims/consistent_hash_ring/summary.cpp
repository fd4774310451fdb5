// The ring for readers who can't see it: the last change, and then the nodes in clockwise order.

#include <algorithm>
#include <cmath>

#include "consistent_hash_ring/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = consistent_hash_ring_texts;

namespace {

using distributed::NodeId;

bool lists_nodes(const ConsistentHashRing& ring) {
  return ring.nodes().size() <= ConsistentHashRing::default_max_nodes;
}

bool lists_keys(const ConsistentHashRing& ring) {
  return !ring.counts_background() && ring.keys().size() <= ConsistentHashRing::max_named_keys;
}

// In the order in which a walk from 0° first meets them.
std::vector<NodeId> nodes_clockwise(const distributed::Ring& ring) {
  std::vector<NodeId> order;
  for (std::size_t i = 0; i < ring.table().size(); ++i) {
    const NodeId node = ring.table().owner(i);
    if (std::find(order.begin(), order.end(), node) == order.end()) order.push_back(node);
  }
  return order;
}

std::string describe_order(const distributed::Ring& ring) {
  std::vector<std::string> labels;
  for (std::size_t i = 0; i < ring.table().size(); ++i)
    labels.push_back(node_label(ring.table().owner(i)));
  return fill(texts::clockwise_order, {{"nodes", list_of(labels)}});
}

std::string load_text(const ConsistentHashRing& ring, NodeId node) {
  if (ring.counts_background()) return number_text(ring.background_keys()[node], 0);
  return phrase({ring.keys_at(node).size()});
}

std::string keys_text(const ConsistentHashRing& ring, NodeId node) {
  std::vector<std::string> keys;
  for (const std::size_t key : ring.keys_at(node)) {
    keys.push_back(fill(
        texts::key_at, {{"key", key_label(key)}, {"angle", degrees_text(ring.keys()[key].point)}}));
  }
  return list_of(keys);
}

std::string positions_text(const ConsistentHashRing& ring, NodeId node) {
  std::vector<std::string> angles;
  for (const auto point : ring.ring().points_of(node)) angles.push_back(degrees_text(point));
  return list_of(angles);
}

SummaryTable table_of_nodes(const ConsistentHashRing& ring) {
  SummaryTable table{
      .caption = ring.counts_background() ? texts::per_node_of_10000 : texts::per_node,
      .headings = {texts::node_axis}};
  const std::vector<NodeId> order = nodes_clockwise(ring.ring());
  for (const NodeId node : order) table.rows.push_back({node_label(node)});
  const auto add_column = [&](Text heading, auto cell_of) {
    table.headings.push_back(heading);
    for (std::size_t i = 0; i < order.size(); ++i) table.rows[i].push_back(cell_of(ring, order[i]));
  };
  if (ring.vnodes() <= 2) add_column(texts::head_position, positions_text);
  add_column(texts::head_owned, load_text);
  if (lists_keys(ring)) add_column(texts::keys, keys_text);
  return table;
}

// The table as one sentence.
std::string describe_nodes(const ConsistentHashRing& ring) {
  std::vector<std::string> parts;
  for (const NodeId node : nodes_clockwise(ring.ring())) {
    std::vector<std::string> keys;
    if (lists_keys(ring)) {
      for (const std::size_t key : ring.keys_at(node)) keys.push_back(key_label(key));
    }
    Text part = keys.empty() ? texts::owns : texts::owns_these;
    if (ring.counts_background()) part = texts::sample_bar;
    parts.push_back(fill(
        part,
        {{"node", node_label(node)}, {"count", load_text(ring, node)}, {"keys", list_of(keys)}}));
  }
  if (ring.counts_background()) return fill(texts::sample_bars, {{"bars", list_of(parts)}});
  return as_sentence(list_of(parts));
}

}  // namespace

std::string ConsistentHashRing::describe_range() const {
  double fewest = max_keys;
  double most = 0;
  for (const Load& load : loads()) {
    fewest = std::min(fewest, load.keys);
    most = std::max(most, load.keys);
  }
  return fill(counts_background() ? texts::sample_between : texts::owns_between,
              {{"fewest", number_text(fewest, 0)}, {"most", number_text(most, 0)}});
}

std::string ConsistentHashRing::describe_sample_change() const {
  if (const auto result = relief()) return describe_relief(*result);
  if (compares_evenness()) return describe_evenness();
  const double gain = background_gain(change_.node);
  if (gain == 0) return "";
  return fill(gain > 0 ? texts::sample_joined : texts::sample_left,
              {{"node", node_label(change_.node)}, {"count", number_text(std::abs(gain), 0)}});
}

std::vector<std::string> ConsistentHashRing::summary_items() const {
  std::vector<std::string> items;
  const auto add = [&](std::string item) {
    if (!item.empty()) items.push_back(std::move(item));
  };
  if (is_comparing() && can_show_hash_mod())
    add(fill(texts::told_comparing, {{"count", change_.by_hash_mod}, {"all", keys_.size()}}));
  // The story draws the sample in place of the keys on the ring, so their counts would mislead.
  add(counts_background() ? describe_sample_change() : describe_change());
  if (!counts_background() && !has_moved_slider()) add(as_sentence(counter()));
  if (const auto key = followed()) add(describe_key(*key));
  add(joined(fill(counts_background() ? texts::ring_of_sample : texts::ring_now,
                  {{"nodes", nodes().size()}, {"keys", keys_.size()}}),
             fill(texts::vnodes_now, {{"count", vnodes_}})));
  add(lists_nodes(*this) && vnodes_ <= 2 ? describe_order(ring_) : describe_range());
  return items;
}

SceneSummary ConsistentHashRing::summary() const {
  return {summary_items(), lists_nodes(*this) ? table_of_nodes(*this) : SummaryTable{}};
}

std::string ConsistentHashRing::describe() const {
  std::string text;
  for (const std::string& item : summary_items()) text = joined(text, item);
  return lists_nodes(*this) ? joined(text, describe_nodes(*this)) : text;
}

}  // namespace microsims
